import { notSimulatedNote } from '../../contracts/support.ts';
import type { ProgramCall } from './image.ts';
import { isServing } from './serve.ts';

/**
 * Stands for a command of the real image, and returns its exit code.
 * Differs: an image's own tool that isn't simulated fails with a note. In a probe or a hook, it succeeds while the
 * container's server listens.
 */
export function unsimulatedCommand({ io, err }: Pick<ProgramCall, 'io' | 'err'>, command: string): number {
  if (!io.isProbe || !isServing(io)) return refuseToRun({ io, err }, command);
  const what = `${command} in ${io.spec.image}`;
  io.note(notSimulatedNote(what, "in a probe or a hook, it's assumed to succeed while the server listens"));
  return 0;
}

/** Says that a command isn't simulated, and returns its exit code. */
export function refuseToRun({ io, err }: Pick<ProgramCall, 'io' | 'err'>, command: string): number {
  err(`${notSimulatedNote(`${command} in ${io.spec.image}`, "it didn't run")}\n`);
  return 1;
}
