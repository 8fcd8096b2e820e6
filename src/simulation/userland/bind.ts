import { ANY_ADDRESS, type Binding, conflicts, isAssignable, LOCALHOST } from '../contracts/bindings.ts';
import type { Listener, ProgramIo } from '../contracts/programs.ts';

/** The part of a listener that says where it listens. */
export type Bound = Required<Pick<Listener, 'ports' | 'bindings'>>;

/** Splits `HOST:PORT`, `[::1]:PORT`, `:PORT`, `PORT` or `HOST`. A missing host is ''. */
export function splitAddress(text: string, defaultPort = NaN): Binding {
  if (/^\d+$/.test(text)) return { address: '', port: Number(text) };
  const [, address = text, port = defaultPort] = (text !== '::1' && /^(.*):(\d+)$/.exec(text)) || [];
  return { address, port: Number(port) };
}

export const joinAddress = ({ address, port }: Binding): string =>
  `${address.includes(':') ? `[${address}]` : address}:${port}`;

/**
 * Returns the IP address that a server binds to for a host. Differs: a server doesn't look up its bind address in DNS.
 * Any name other than `localhost` and the pod's own fails like an address that the pod doesn't have.
 */
export function addressOf({ ip, spec }: ProgramIo, host: string): string {
  if (/^[*0]?$/.test(host)) return ANY_ADDRESS;
  if (host === 'localhost') return LOCALHOST;
  return `${host}.`.startsWith(`${spec.podName}.`) ? ip : host.replace(/^\[(.*)\]$/, '$1');
}

/** Resolves the hosts in a server's settings, and drops duplicates. */
export function boundTo(io: ProgramIo, wanted: readonly Binding[]): Bound {
  const resolved = wanted.map((one) => ({ ...one, address: addressOf(io, one.address) }));
  const bindings = [...new Map(resolved.map((one) => [joinAddress(one), one])).values()];
  return { ports: [...new Set(wanted.map(({ port }) => port))], bindings };
}

/** Like `boundTo`, for hosts that are separated by commas or spaces. Each socket is for one IP version. */
export function boundToList(io: ProgramIo, hosts: string, port: number): Bound {
  const names = io.spec.leniency?.ignoresBindAddresses ? [ANY_ADDRESS, '::'] : hosts.split(/[\s,]+/).filter(Boolean);
  return {
    ...boundTo(
      io,
      names.map((address) => ({ address, port, isIpv6Only: true })),
    ),
    ports: [port],
  };
}

const IN_USE = { errno: 98, reason: 'Address already in use' };
const NOT_AVAILABLE = { errno: 99, reason: 'Cannot assign requested address' };

/** The socket that a server couldn't bind, with the error's number and text. */
export type BindFailure = Binding & typeof IN_USE;

export const isInUse = ({ errno }: BindFailure): boolean => errno === IN_USE.errno;

/** Returns the failure for the first address that the pod doesn't have, if there is one. */
export function unassignable(io: ProgramIo, bindings: readonly Binding[]): BindFailure | undefined {
  const found = bindings.find(({ address }) => !isAssignable(address, io.ip));
  return found && !io.spec.leniency?.ignoresBindAddresses ? { ...found, ...NOT_AVAILABLE } : undefined;
}

/** Returns why one of these sockets can't be opened now, if there is a reason. */
export function findBindFailure(io: ProgramIo, bindings: readonly Binding[]): BindFailure | undefined {
  const sockets = io.spec.leniency?.ignoresBindAddresses ? [] : io.sockets();
  const taken = bindings.find((one) => sockets.some((other) => conflicts(one, other)));
  return unassignable(io, bindings) ?? (taken && { ...taken, ...IN_USE });
}

/** Explains why `io.listen` returned false. */
export const bindFailure = (io: ProgramIo, { ports, bindings = [] }: Listener): BindFailure =>
  findBindFailure(io, bindings) ?? { address: ANY_ADDRESS, port: ports[0], ...IN_USE };

/** The error of Go's `net.Listen`. */
export const goBindError = (failure: BindFailure): string =>
  `listen tcp ${joinAddress(failure).replace(/^0\.0\.0\.0/, '')}: bind: ${failure.reason.toLowerCase()}`;

const LOCAL = /^(127(\.\d+){3}|localhost|-?::1|\[::1\])$/;

/** Whether a server that binds to these addresses is reachable only through loopback. */
export const isLocalOnly = (addresses: string | undefined): boolean =>
  addresses !== undefined && addresses !== '' && addresses.split(/[\s,]+/).every((one) => LOCAL.test(one));
