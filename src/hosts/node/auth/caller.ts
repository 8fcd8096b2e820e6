import type { IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import type { ApiRequest } from '../../../simulation/cluster/api.ts';

/** A client's identity: the name in its certificate, or a token. */
type Caller = Pick<ApiRequest, 'user' | 'credential'>;

const ADMIN: Caller = { user: 'kubernetes-admin' };

/** Requests that presented the server's own token and need no further authentication. */
const trusted = new WeakSet<IncomingMessage>();

export const trust = (incoming: IncomingMessage): void => void trusted.add(incoming);

/** Requests that presented a student's key, and that student's ID. */
const students = new WeakMap<IncomingMessage, string>();

export const markStudent = (incoming: IncomingMessage, id: string): void => void students.set(incoming, id);
export const studentOf = (incoming: IncomingMessage): string | undefined => students.get(incoming);

/** The bearer token of a request, if it has one. */
export const bearerOf = ({ headers }: IncomingMessage): string | undefined =>
  /^Bearer +(\S+) *$/i.exec(headers.authorization ?? '')?.[1];

/**
 * Identifies the client. A token takes precedence over a certificate. Over TLS, a client with neither is anonymous.
 * Over plain HTTP there are no certificates and kubectl sends no token, so an admitted client is the admin.
 */
export function callerOf(incoming: IncomingMessage): Caller {
  if (trusted.has(incoming)) return ADMIN;
  if (students.has(incoming)) return { user: students.get(incoming)! };
  const token = bearerOf(incoming);
  if (token !== undefined) return { user: '', credential: { token } };
  const socket = incoming.socket as Partial<TLSSocket>;
  if (socket.encrypted !== true) return ADMIN;
  return socket.authorized === true ? named(socket as TLSSocket) : { user: '' };
}

/**
 * Reads the user from the common name, and the groups from the organizations.
 * Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/authentication/request/x509/x509.go.
 */
function named(socket: TLSSocket): Caller {
  const { subject } = socket.getPeerCertificate();
  const { CN, O } = (subject ?? {}) as { readonly CN?: string; readonly O?: string | readonly string[] };
  if (!CN) return { user: '' };
  return { user: CN, credential: { groups: O === undefined ? [] : typeof O === 'string' ? [O] : O } };
}
