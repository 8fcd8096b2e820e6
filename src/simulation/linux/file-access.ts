import type { FileOwner } from './file-tree.ts';
import type { Identity } from './identity.ts';

export const SETGID = 0o2000;
export const STICKY = 0o1000;
const BITS = { r: 4, w: 2, x: 1 };

/** Whether a file's mode lets a process read, write or execute it. Source: Linux fs/namei.c, generic_permission. */
export function permits(who: Identity, { uid, gid, mode }: FileOwner, access: keyof typeof BITS): boolean {
  if (who.capabilities.has('DAC_OVERRIDE')) return access !== 'x' || (mode & 0o111) !== 0;
  const shift = who.uid === uid ? 6 : who.groups.includes(gid) ? 3 : 0;
  return ((mode >> shift) & BITS[access]) !== 0;
}

/** Whether a process may change a file's mode or owner. Source: Linux fs/attr.c, setattr_prepare. */
export function mayChange(who: Identity, file: FileOwner, { uid, gid, mode }: Partial<FileOwner>): boolean {
  const isOwner = who.uid === file.uid;
  if (mode !== undefined) return isOwner || who.capabilities.has('FOWNER');
  const keepsUser = uid === undefined || uid === file.uid;
  const isOwnGroup = gid === undefined || gid === file.gid || who.groups.includes(gid);
  return who.capabilities.has('CHOWN') || (isOwner && keepsUser && isOwnGroup);
}

/** The owner and mode of a file that nobody has changed. */
export const defaultOwner = (isDirectory: boolean): FileOwner => ({
  uid: 0,
  gid: 0,
  mode: isDirectory ? 0o755 : 0o644,
});
