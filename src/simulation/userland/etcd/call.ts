import { isEtcdError, type Backup, type EtcdCall, type EtcdError, type EtcdMember } from '../../contracts/etcd.ts';
import { type Actor, isNetworkFailure, type NetworkFailure, type Process } from '../../engine/index.ts';
import { fnv1a32 } from '../../apimachinery/hash.ts';
import type { ToolCall } from '../tools/call.ts';

/** What etcdctl and etcdutl need in addition to the shell. */
export interface EtcdAdmin {
  /** The actor that sends the requests. */
  readonly actor: Actor;
  /** The processes of all members, in order. */
  readonly members: readonly Actor[];
  /** Resolves a name or address to a machine's name. Unknown hosts are returned unchanged. */
  readonly machineAt: (host: string) => string;
  /** Replaces all members' data with a backup and restarts them. Only the user's own machine has this shortcut. */
  readonly restore?: (backup: Backup) => void;
  /** The machine that 127.0.0.1 refers to. If undefined, it refers to all members. */
  readonly localhost?: string;
  /** Whether `--cacert`, `--cert` and `--key` are required. */
  readonly needsCertificates?: boolean;
}

/** A parsed etcdctl command and its target members. */
export interface EtcdCommand {
  readonly call: ToolCall;
  readonly admin: EtcdAdmin;
  /** The members to contact. Defaults to all of them unless `--endpoints` is given. */
  readonly endpoints: readonly Actor[];
  readonly args: readonly string[];
  readonly options: ReadonlyMap<string, string>;
}

/** etcdctl's default timeout. Source: etcd 3.5 etcdctl/ctlv3/ctl.go, --command-timeout. */
const TIMEOUT_US = 5_000_000;
const UNAVAILABLE = 'context deadline exceeded';

/** A member's client URL, as kubeadm configures it. */
export const endpointOf = ({ machine }: Actor): string => `https://${machine.name}:2379`;

const hex = (text: string): string => fnv1a32(text).toString(16).padStart(8, '0');
/** A member's 64-bit ID, which never changes. */
export const memberId = ({ host, before }: EtcdMember): string =>
  hex(host) + hex(`https://${host}:2379${before > 0 ? ` ${before}` : ''}`);
export const CLUSTER_ID = hex('etcd-cluster') + hex('kubernetes');

function* reach<T>(
  { actor }: EtcdAdmin,
  member: Actor,
  body: EtcdCall,
  about: string,
): Process<T | EtcdError | NetworkFailure> {
  const method = `etcd ${body.method[0]!.toUpperCase()}${body.method.slice(1)}`;
  return yield* actor.engine.network.call<T | EtcdError>(actor, member, 'etcd', method, body, {
    about,
    timeoutUs: TIMEOUT_US,
  });
}

function read<T>(reply: T | EtcdError | NetworkFailure): T | string {
  if (isNetworkFailure(reply)) return UNAVAILABLE;
  return isEtcdError(reply) ? reply.message : reply;
}

/** Sends a request to one member. Returns its response or an error message. */
export function* ask<T>(admin: EtcdAdmin, member: Actor, body: EtcdCall, about = ''): Process<T | string> {
  return read(yield* reach<T>(admin, member, body, about));
}

/** Tries each endpoint until one responds. A write that may already have been applied isn't retried. */
export function* askAny<T>({ admin, endpoints }: EtcdCommand, body: EtcdCall, about = ''): Process<T | string> {
  const isRead = body.method === 'range' || body.method === 'memberList' || body.method === 'memberStatus';
  let reply: T | EtcdError | NetworkFailure | undefined;
  for (const member of endpoints) {
    reply = yield* reach<T>(admin, member, body, about);
    if (!isNetworkFailure(reply) || (!isRead && reply.reason !== 'connection refused')) break;
  }
  return reply === undefined ? UNAVAILABLE : read(reply);
}

/** Prints an error as etcdctl does, and returns exit code 1. */
export function fail({ call }: EtcdCommand, why: string): number {
  call.err(`Error: ${why}\n`);
  return 1;
}
