import { notSimulatedNote } from '../../contracts/support.ts';
import type { ProgramCall } from './image.ts';
import { isServing } from './serve.ts';

/**
 * Stands for a command of the real image, and returns its exit code.
 * Differs: an image's own tool that isn't simulated fails with a note. In a probe or a hook, it succeeds while the
 * container's server listens.
 */
export function unsimulatedCommand({ io, err }: Pick<ProgramCall, 'io' | 'err'>, command: string): number {
  const what = `${command} in ${io.spec.image}`;
  if (!io.isProbe || !isServing(io)) return (err(`${notSimulatedNote(what, "it didn't run")}\n`), 1);
  io.note(notSimulatedNote(what, "in a probe or a hook, it's assumed to succeed while the server listens"));
  return 0;
}
