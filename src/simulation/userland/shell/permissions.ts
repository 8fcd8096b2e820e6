import type { ProgramFiles, ProgramIdentity, ProgramIo } from '../../contracts/programs.ts';
import { type Files, parentOf } from './world.ts';

const DENIED = 'Permission denied';
/** The paths in an image that only root can write to. Directories of the image's own users are elsewhere. */
const OF_ROOT = /^\/(?:[^/]+|(?:etc|usr|bin|sbin|lib|lib64|boot|root|opt|srv|mnt|media)\/.*|var\/[^/]+)$/;
const OF_ALL = /^\/(tmp|dev)(\/|$)/;

/** Wraps a container's files with the write permissions of a non-root user. */
export function permitted({ files, identity, spec }: Pick<ProgramIo, 'files' | 'identity' | 'spec'>): Files {
  const isDenied = (path: string): boolean => {
    if (!OF_ROOT.test(path) || OF_ALL.test(path) || files.isVolume(path) || files.linkOf(path)) return false;
    // Linux reports a read-only file system first.
    if (files.space('/').isReadOnly) return false;
    return identity().uid !== 0 && !isGranted(files, path, identity());
  };
  return {
    read: (path) => files.read(path),
    list: (path) => files.list(path),
    sizeOf: (path) => files.sizeOf(path),
    ownerOf: (path) => files.ownerOf(path),
    linkOf: (path) => files.linkOf(path),
    link: (path, target) => (isDenied(path) ? DENIED : files.link(path, target)),
    change: (path, change) =>
      isDenied(path) && !spec.leniency?.ignoresPermissions ? 'Operation not permitted' : files.change(path, change),
    denial(path, access) {
      const problem = files.denial(path, access);
      if (problem !== undefined || access !== 'w' || spec.leniency?.ignoresPermissions) return problem;
      return isDenied(files.list(path) === undefined ? path : `${path.replace(/\/$/, '')}/-`) ? DENIED : undefined;
    },
    write: (path, text, append) => (isDenied(path) ? DENIED : files.write(path, text, append)),
    pad: (path, bytes) => files.pad(path, bytes),
    space: (path) => files.space(path),
    remove: (path) => !isDenied(path) && files.remove(path),
    makeDirectory: (path) => (isDenied(path) && files.list(path) === undefined ? DENIED : files.makeDirectory(path)),
    removeDirectory: (path) => {
      if (!isDenied(path)) files.removeDirectory(path);
    },
  };
}

/** Whether an image's build gave the path, or a directory above it, to the user. */
function isGranted(files: ProgramFiles, path: string, who: ProgramIdentity): boolean {
  if (path === '/') return false;
  const { uid, gid, mode } = files.ownerOf(path);
  const isWritable = uid === who.uid || (mode & (who.groups.includes(gid) ? 0o020 : 0o002)) !== 0;
  return isWritable || isGranted(files, parentOf(path), who);
}
