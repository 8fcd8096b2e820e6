import type { ExperimentId } from './experiments.ts';
import type { Results } from './saved-results.ts';

/** An answer from when other components were stopped. */
export interface EarlierAnswer {
  readonly works: boolean;
  readonly situation: string;
}

export type EarlierAnswers = Readonly<Partial<Record<ExperimentId, EarlierAnswer>>>;

/** The IDs of the components that are stopped in a situation. */
export const stoppedIn = (situation: string): string[] =>
  Array.from(situation.matchAll(/ (\S+\/\S+) \d+(?:,|$)/g), ([, id]) => id!);

const stopsOf = (situation: string): string[] => situation.split(/(?<= \d+),/);

/** The answers from other situations of the same outage, which are those that have a stop in common with `now`. */
export function earlierAnswers(state: Results & { readonly earlier?: EarlierAnswers }, now: string): EarlierAnswers {
  const { situation, results, earlier = {} } = state;
  const latest = Object.entries(situation === now ? {} : results).flatMap(([id, { works }]) =>
    works === undefined ? [] : [[id, { works, situation }] as const],
  );
  return Object.fromEntries(
    [...Object.entries(earlier), ...latest].filter(([, answer]) =>
      stopsOf(answer.situation).some((stop) => stopsOf(now).includes(stop)),
    ),
  );
}
