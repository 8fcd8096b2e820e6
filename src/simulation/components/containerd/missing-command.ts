import type { CriError } from '../../contracts/cri.ts';
import type { Runtime } from './runtime.ts';
import { notFound } from '../../contracts/exec-error.ts';

/** Returns the "not found" error if the exit code is -1, which means that the container has no such executable. */
export function missingCommand({ ids }: Runtime, exitCode: number, [name]: readonly string[]): CriError | undefined {
  if (exitCode !== -1) return undefined;
  return {
    error: `failed to exec in container: failed to start exec "${ids.next('exec')}": OCI runtime exec failed: exec failed: unable to start container process: ${notFound(name ?? '')}: unknown`,
  };
}
