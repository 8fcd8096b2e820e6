import type { TallyRecord } from '../../../protocol/index.ts';
import { isChange, type Store } from '../../state/index.ts';
import { marksOf, type Mark } from './request-outcomes.ts';

/** The requests since a node was powered off. Empty once the user has changed anything else. */
export function sincePowerOff({ marks, tallies }: Store, nowUs: number): readonly TallyRecord[] {
  const changes = marks.actsUntil(nowUs).filter(isChange);
  const first = changes[changes.findLastIndex(({ method }) => method !== 'power-off') + 1];
  return first ? tallies.between(first.atUs, nowUs) : [];
}

/** Keeps the last failures of `outage` in the left third of the chart, instead of letting them scroll out. */
export function withFailuresKept(marks: readonly Mark[], outage: readonly TallyRecord[]): readonly Mark[] {
  const last = outage.findLast(({ failed }) => failed > 0);
  if (!last) return marks;
  const kept = marksOf(outage, last.atUs, Math.ceil(marks.length / 3)).filter(({ tallies }) => tallies.length > 0);
  return kept.at(-1)!.fromUs < marks[kept.length - 1]!.fromUs ? [...kept, ...marks.slice(kept.length)] : marks;
}
