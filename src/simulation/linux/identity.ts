import { capabilitiesOf, type CapabilityChange } from './capabilities.ts';

/** A process's numeric user and groups. */
export interface Identity {
  readonly uid: number;
  readonly gid: number;
  /** All its groups in order, including the primary one. */
  readonly groups: readonly number[];
  /** The effective capabilities, such as `CHOWN`. Only root has any. */
  readonly capabilities: ReadonlySet<string>;
  /** The capabilities that it would have as root. */
  readonly bounding: ReadonlySet<string>;
}

/** The requested identity: a user number or name, an optional primary group, and supplementary groups. */
export interface Claim extends CapabilityChange {
  readonly user: string;
  readonly group?: number;
  readonly groups?: readonly number[];
}

type Entries = readonly (readonly string[])[];

const parsed = new Map<string, Entries>();
const MAX_PARSED = 16;
const MAX_SHARED_LENGTH = 16_384;

/** Parses /etc/passwd or /etc/group. The containers of an image share the result. */
function entries(text: string): Entries {
  const known = parsed.get(text);
  if (known) return known;
  const rows = text.split('\n').flatMap((line) => (line === '' ? [] : [line.split(':')]));
  if (parsed.size >= MAX_PARSED) parsed.clear();
  if (text.length <= MAX_SHARED_LENGTH) parsed.set(text, rows);
  return rows;
}

/**
 * Looks up a user in /etc/passwd and /etc/group. An unknown UID gets GID 0 and no group memberships. The kernel keeps
 * groups sorted. Source: containerd v1.7 oci/spec_opts.go, WithUser and WithAdditionalGIDs.
 */
export function identityOf(claim: Claim, passwdFile: string, groupFile: string): Identity {
  const { user, group, groups = [] } = claim;
  const known = entries(passwdFile).find(([name, , uid]) => name === user || uid === user);
  const uid = Number(known?.[2] ?? (/^\d+$/.test(user) ? user : '0'));
  const gid = group ?? Number(known?.[3] ?? '0');
  const own = entries(groupFile).filter(([, , , members]) => known && members?.split(',').includes(known[0]));
  const all = new Set([gid, ...groups, ...own.map(([, , number]) => Number(number))]);
  const bounding = capabilitiesOf(claim);
  const capabilities = uid === 0 ? bounding : new Set<string>();
  return { uid, gid, groups: [...all].sort((a, b) => a - b), capabilities, bounding };
}
