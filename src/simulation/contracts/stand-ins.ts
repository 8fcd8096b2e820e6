import type { ProgramDescription } from './programs.ts';

/** What runs instead of an image that the user has declared to work. */
export interface StandIn {
  readonly digest: string;
  readonly program: ProgramDescription;
  readonly startupSeconds: number;
}

/** Finds the stand-in for an image name, in any of its spellings. Every node has it without a pull. */
export type FindStandIn = (image: string) => StandIn | undefined;

/** An annotation on a pod that was already running in the dump it comes from. Its first start here isn't reported. */
export const WAS_RUNNING = 'kubeglass.dev/was-running';
