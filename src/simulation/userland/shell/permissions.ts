import type { ProgramFiles, ProgramIo } from '../../contracts/programs.ts';
import type { Files } from './world.ts';

const DENIED = 'Permission denied';
/** The paths in an image that only root can write to. Directories of the image's own users are elsewhere. */
const OF_ROOT = /^\/(?:[^/]+|(?:etc|usr|bin|sbin|lib|lib64|boot|root|opt|srv|mnt|media)\/.*|var\/[^/]+)$/;
const OF_ALL = /^\/(tmp|dev)(\/|$)/;

/** Wraps a container's files with the write permissions of a non-root user. */
export function permitted({ files, identity }: Pick<ProgramIo, 'files' | 'identity'>): Files {
  const isDenied = (path: string): boolean => {
    if (!OF_ROOT.test(path) || OF_ALL.test(path) || files.isVolume(path)) return false;
    const { uid } = identity();
    return uid !== 0 && !isOwn(files, path, uid);
  };
  return {
    read: (path) => files.read(path),
    list: (path) => files.list(path),
    sizeOf: (path) => files.sizeOf(path),
    write: (path, text, append) => (isDenied(path) ? DENIED : files.write(path, text, append)),
    remove: (path) => !isDenied(path) && files.remove(path),
    makeDirectory: (path) => (isDenied(path) && files.list(path) === undefined ? DENIED : files.makeDirectory(path)),
    removeDirectory: (path) => {
      if (!isDenied(path)) files.removeDirectory(path);
    },
  };
}

const isOwn = (files: ProgramFiles, path: string, uid: number): boolean =>
  files.read(path) !== undefined && files.ownerOf(path).uid === uid;
