import type { ProgramMain } from '../../contracts/programs.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

const SEGMENTATION_FAULT = 139;

/**
 * Handles an unexpected exception from a container's program and reports it as a simulator bug, not a user error.
 * Rethrows it if the simulation can't continue.
 */
export function outlive(
  { kernel: { actor } }: Runtime,
  { sandbox: { status } }: ContainerRecord,
  error: unknown,
): void {
  if (!actor.engine.outlive(error)) return;
  const { podNamespace, podName } = status;
  actor.why('container.own-mistake', `pods/${podNamespace}/${podName}`, { problem: String(error) });
}

/** Runs a program's secondary routine. An exception is passed to `take` and becomes a segmentation fault. */
export function* outlived(run: ProgramMain, take: (error: unknown) => void): ProgramMain {
  try {
    return yield* run;
  } catch (error) {
    take(error);
    return SEGMENTATION_FAULT;
  }
}
