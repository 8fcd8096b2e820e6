import type { TallyRecord } from '../../../protocol/index.ts';
import type { Store } from '../../state/index.ts';
import { currentAction } from '../account/useShownAction.ts';
import { BAR_US, marksOf, sumOf, type Mark } from './request-outcomes.ts';

/** The requests that the guide counts for a node's loss of power. Empty while it tells of another action. */
export function sincePowerOff(store: Store, nowUs: number): readonly TallyRecord[] {
  const { params, atUs = 0, closedUs = nowUs } = currentAction(store) ?? {};
  return params?.['fault'] === 'power-off' ? store.tallies.between(atUs, Math.min(nowUs, closedUs)) : [];
}

/** Keeps the last failures of `outage` in the left third of the chart, instead of letting them scroll out. */
export function withFailuresKept(marks: readonly Mark[], outage: readonly TallyRecord[]): readonly Mark[] {
  const failing = outage.filter(({ failed }) => failed > 0);
  const average = sumOf(failing)[1] / failing.length;
  // The few requests that time out after an outage don't show what it was like.
  const last = failing.findLast(({ failed }) => failed >= average);
  if (!last) return marks;
  const kept = marksOf(outage, last.atUs, Math.ceil(marks.length / 3), BAR_US).filter(
    ({ tallies }) => tallies.length > 0,
  );
  return kept.at(-1)!.fromUs < marks[kept.length - 1]!.fromUs ? [...kept, ...marks.slice(kept.length)] : marks;
}
