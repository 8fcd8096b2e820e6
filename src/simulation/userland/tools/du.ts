import type { ContainerCall } from './call.ts';
import { human, KIB } from './bytes.ts';

/** Prints the size of each named path. A directory counts only its direct entries. */
export function du(call: ContainerCall): number {
  const { words, io, out } = call;
  for (const path of words.slice(1).filter((word) => !word.startsWith('-'))) {
    const bytes = (io.files.list(call.path(path)) ?? []).reduce(
      (sum, name) => sum + io.files.sizeOf(call.path(`${path}/${name}`)),
      io.files.sizeOf(call.path(path)),
    );
    out(`${/-\w*h/.test(words.join(' ')) ? human(bytes) : Math.ceil(bytes / KIB)}\t${path}\n`);
  }
  return 0;
}
