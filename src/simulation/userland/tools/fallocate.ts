import type { ProgramMain } from '../../contracts/programs.ts';
import type { ContainerCall } from './call.ts';
import { bytesOf } from './bytes.ts';

/** `fallocate -l 2G /data/big`. */
export function* fallocate(call: ContainerCall): ProgramMain {
  const { words, io, err } = call;
  const at = words.indexOf('-l');
  const bytes = bytesOf(words[at + 1] ?? '');
  const path = words.slice(1).find((word, i) => !word.startsWith('-') && i !== at);
  if (at < 0 || Number.isNaN(bytes) || path === undefined) return (err('Usage: fallocate [-o OFS] -l LEN FILE\n'), 1);
  // Allocates all of the space or none of it.
  const { totalBytes, usedBytes } = io.files.space(call.path(path));
  const { problem } = io.files.fill(call.path(path), totalBytes - usedBytes < bytes ? 0 : bytes);
  yield 1_000;
  const failure = problem ?? (totalBytes - usedBytes < bytes ? 'No space left on device' : undefined);
  if (failure !== undefined) err(`fallocate: fallocate '${path}': ${failure}\n`);
  return Number(failure !== undefined);
}
