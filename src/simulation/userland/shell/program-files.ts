import { toolsModule } from '../lazy.ts';
import { BINARY } from '../tools/systems.ts';
import { baseName, type Files, parentOf } from './world.ts';

/** Shows an image's programs as files in /bin and /usr/bin. */
export function withPrograms(files: Files, image: string): Files {
  const namesIn = (path: string): readonly string[] =>
    path === '/bin' || path === '/usr/bin' ? toolsModule.get().programsAt(path, image) : [];
  const isProgram = (path: string): boolean =>
    namesIn(parentOf(path)).includes(baseName(path)) && files.read(path) === undefined;
  return {
    ...files,
    read: (path) => (isProgram(path) ? BINARY : files.read(path)),
    ownerOf: (path) => (isProgram(path) ? { uid: 0, gid: 0, mode: 0o755 } : files.ownerOf(path)),
    list(path) {
      const [programs, others] = [namesIn(path), files.list(path)];
      if (programs.length === 0) return others;
      return [...new Set([...programs, ...(others ?? [])])].sort((a, b) => (a < b ? -1 : 1));
    },
  };
}
