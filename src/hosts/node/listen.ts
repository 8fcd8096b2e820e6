import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { bare } from './address.ts';

interface ListenPlace {
  readonly host: string;
  /** 0 takes any free port. */
  readonly port: number;
  /** With port 0, the port to try first. */
  readonly preferredPort?: number;
}

/** Error messages that say what to do, by socket error code. */
const remedies: Readonly<Record<string, (place: ListenPlace) => string>> = {
  EADDRINUSE: ({ port }) => `port ${port} is in use: choose another with --port N, or any free one with --port 0`,
  EACCES: ({ port }) => `port ${port} requires elevated privileges: choose one above 1023 with --port N`,
  EADDRNOTAVAIL: ({ host }) =>
    `--host ${host}: this machine has no such address; use 0.0.0.0 to listen on all addresses`,
  ENOTFOUND: ({ host }) => `--host ${host}: is not an IP address or a known host name`,
};

/** Resolves with the port. Rejects with an Error that says what to do and has the socket error as its `cause`. */
export function listen(server: Server, place: ListenPlace): Promise<number> {
  const { host, port, preferredPort } = place;
  if (port === 0 && preferredPort !== undefined)
    return listen(server, { host, port: preferredPort }).catch(() => listen(server, { host, port }));
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const remedy = remedies[error.code ?? ''];
      reject(remedy === undefined ? error : new Error(remedy(place), { cause: error }));
    });
    server.listen(port, bare(host), () => resolve((server.address() as AddressInfo).port));
  });
}
