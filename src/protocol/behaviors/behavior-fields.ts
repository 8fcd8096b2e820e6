// These are apart from the schema in behavior.ts, so that reading a behavior doesn't load zod.
import type { Behavior, BehaviorCall } from './behavior.ts';

/** A behavior's calls, all in their long form. */
export const callsOf = ({ calls = [] }: Pick<Behavior, 'calls'>): BehaviorCall[] =>
  calls.map((one) => (typeof one === 'string' ? { address: one } : one));

/** What behaviors apply to, for a command's description. */
export const subjectsOf = (all: readonly Behavior[]): string[] => all.map(({ workload, image }) => workload ?? image!);
