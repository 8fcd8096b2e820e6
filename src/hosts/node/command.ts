import type { ResourceLimits } from 'node:worker_threads';
import type { JobWorker } from '../../session/jobs/runner.ts';

export interface CommandContext {
  /** Starts a thread that can run any feature's job. */
  readonly openThread: (limits?: ResourceLimits) => JobWorker;
}

/**
 * Runs `kubeglass NAME …` and returns the exit code. A feature declares a command by exporting `command` from
 * `command/NAME.command.ts`, with its help text in `command/NAME.usage.txt`.
 */
export type Command = (argv: readonly string[], context: CommandContext) => number | Promise<number>;
