import { readAt } from '../../simulation/apimachinery/duration/instant.ts';
import type { Cell, ObjectRecord } from './records.ts';

/** A cell as `kubectl get` prints it at an instant, ages included. */
export const cellText = (cell: Cell, nowUs: number): string => (cell === null ? '' : readAt(String(cell), nowUs));

/** How many replicas are ready or completed, and how many are desired. */
export interface Copies {
  readonly have: number;
  readonly want: number;
}

/**
 * Reads the counts from the `kubectl get` cells: `2/3` in one cell, or two cells. Returns undefined for kinds without
 * replicas.
 */
export function copiesOf({ cells }: ObjectRecord): Copies | undefined {
  const [have, want = cells['Desired']] = String(cells['Completions'] ?? cells['Ready'] ?? '').split('/');
  return want === undefined ? undefined : { have: Number(have), want: parseInt(String(want), 10) };
}
