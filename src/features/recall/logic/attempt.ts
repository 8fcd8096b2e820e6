// A learner's way through a chain.
import { holdsAt, type Aside, type Chain } from './chain.ts';
import { detailsOf, names, type Pick } from './picks.ts';

/** A pick that didn't name the next step. With an `aside`, it was true all the same. */
export interface Try {
  /** The index of the step that was asked for. */
  readonly at: number;
  readonly pick: Pick;
  readonly aside?: Aside | undefined;
}

export interface Attempt {
  /** How many steps are in the list. Zero is before the action, and the step with this index is asked for. */
  readonly at: number;
  /** The component whose detail is asked for. */
  readonly component?: string | undefined;
  readonly tries: readonly Try[];
  /** The try that the page responds to. */
  readonly latest?: Try | undefined;
  /** The steps whose answers the learner asked to see. */
  readonly shown: readonly number[];
}

export const NEW_ATTEMPT: Attempt = { at: 0, tries: [], shown: [] };

/** Adds the next step to the list. */
export const advance = ({ at, tries, shown }: Attempt): Attempt => ({ at: at + 1, tries, shown });

export const showAnswer = (attempt: Attempt): Attempt => advance({ ...attempt, shown: [...attempt.shown, attempt.at] });

/** Judges a component at once, and asks for its detail only if it has something to do. */
export function answer({ links, asides }: Chain, attempt: Attempt, pick: Pick): Attempt {
  const { at, tries } = attempt;
  const next = links[at]!;
  const aside = asides.find((one) => holdsAt(one, at) && names(pick, one));
  const needsDetail = pick.detail === undefined && detailsOf(pick.component).length > 0;
  if (needsDetail && (names(pick, next) || aside)) return { ...attempt, component: pick.component, latest: undefined };
  if (names(pick, next)) return advance(attempt);
  const latest = { at, pick, aside };
  const component = !aside && pick.component === next.component ? pick.component : undefined;
  return { ...attempt, component, tries: [...tries, latest], latest };
}

/** The wrong picks for a step, each once. */
export const missesAt = ({ tries }: Attempt, at: number): Pick[] => [
  ...new Map(
    tries.filter((one) => one.at === at && !one.aside).map(({ pick }) => [`${pick.component} ${pick.detail}`, pick]),
  ).values(),
];

export const isMissed = (attempt: Attempt, at: number): boolean =>
  attempt.shown.includes(at) || missesAt(attempt, at).length > 0;

/** How many steps were named without a miss. The action itself isn't asked for. */
export function scoreOf({ links }: Chain, attempt: Attempt): { readonly right: number; readonly of: number } {
  const asked = links.map((_, at) => at).slice(1);
  return { right: asked.filter((at) => !isMissed(attempt, at)).length, of: asked.length };
}
