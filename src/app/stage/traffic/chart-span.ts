import type { Store } from '../../state/index.ts';
import { currentAction } from '../../kit/steps/useShownAction.ts';
import { BAR_US, type Mark } from '../../kit/traffic/request-outcomes.ts';

/** The most seconds that a bar stands for. */
const MAX_SECONDS = 16;

/** The time span of each of `count` bars, in µs. It doubles as needed to keep a node's loss of power in the chart. */
export function barSpanOf(store: Store, nowUs: number, count: number): number {
  const { params, atUs = nowUs } = currentAction(store) ?? {};
  // A few bars show how it was before.
  const seconds = params?.['fault'] === 'power-off' ? (nowUs - atUs) / BAR_US / (0.95 * count) : 0;
  return seconds > 1 && seconds <= MAX_SECONDS ? BAR_US * 2 ** Math.ceil(Math.log2(seconds)) : BAR_US;
}

/** Leaves out the spans before the first request, so that the others fill the chart. At least a third are kept. */
export function sinceFirstRequest(marks: readonly Mark[]): readonly Mark[] {
  const first = marks.findIndex(({ tallies }) => tallies.length > 0);
  return marks.slice(Math.min(Math.max(0, first), Math.floor((2 * marks.length) / 3)));
}
