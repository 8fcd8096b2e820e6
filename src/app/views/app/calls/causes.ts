import { recordingOf } from '../../../../world/recording.ts';
import type { Snapshot } from '../../drawing/snapshot.ts';
import type { Row } from '../model.ts';
import { fails, idOf, isRouter, isTroubled, USERS, type Card, type Edge } from './model.ts';

/** A failure is still reported for this long after the last failed call. */
const SETTLING_US = 5_000_000;

/** Whether a workload's pods were already as they are now when a call failed. */
function wasSettled({ world, atUs }: Snapshot, { pods }: Row, failedUs = 0): boolean {
  const recording = recordingOf(world);
  return pods.every(({ key }) => (recording.versions('objects', key, atUs).at(-1)?.atUs ?? 0) + SETTLING_US < failedUs);
}

/** Whether a workload's pods are still starting, or their init containers wait for something else. */
const onlyWaits = ({ pods, health, working, desired }: Row): boolean =>
  working === 0 &&
  desired > 0 &&
  (health === 'fine' ||
    (pods.length > 0 && pods.every(({ state, status }) => state === 'wait' && /^Init:\d/.test(status))));

/** Where a failing edge's cause is: in the edge, in its callee or in that one's calls. Undefined if it isn't known. */
function locate(snapshot: Snapshot, edge: Edge, callee: Card, hasFailingCalls: boolean) {
  const { outcome, status, policies, isWrongPort } = edge;
  if (policies || isWrongPort || /^(no-dns|no-address|not-http)$/.test(outcome!)) return 'edge';
  if (callee.type === 'router' && !callee.router.problem && hasFailingCalls) return 'calls';
  if (callee.type !== 'row') return 'callee';
  if (onlyWaits(callee.row)) return hasFailingCalls ? 'calls' : undefined;
  // The cause is then a node, which isn't a card.
  if (callee.row.pods.some(({ state }) => state === 'dead') && isTroubled(callee.row)) return undefined;
  if (isTroubled(callee.row)) return hasFailingCalls ? 'calls' : 'callee';
  // A controller answers 502 itself when it is refused, and 504 when it gets no answer.
  const isRouted = isRouter(edge.from);
  const hasConnected = outcome === 'status' || outcome === 'timeout';
  if (hasConnected && hasFailingCalls) return 'calls';
  if (callee.load?.waiting) return 'callee';
  if (!wasSettled(snapshot, callee.row, edge.atUs)) return undefined;
  if (isRouted && (status === 504 || outcome === 'timeout')) return undefined;
  return hasConnected && !(isRouted && status === 502) ? 'callee' : 'edge';
}

/** Follows each failure to where it starts. If calls fail only because they form a cycle, that is the edge that closes it. */
export function causesOf(snapshot: Snapshot, cards: readonly Card[], edges: readonly Edge[]): string[] {
  const failing = edges.filter(fails);
  const [causes, seen] = [new Set<string>(), new Set<Edge>()];
  const follow = (edge: Edge, path: readonly string[]): void => {
    if (seen.has(edge)) return;
    seen.add(edge);
    const next = failing.filter(({ from }) => from === edge.to);
    const place = locate(
      snapshot,
      edge,
      cards.find(({ key }) => key === edge.to)!,
      next.length > 0,
    );
    if (place === 'callee' || edge.from === edge.to) causes.add(edge.to);
    else if (place === 'edge' || (edge.status === 508 && path.includes(edge.to))) causes.add(idOf(edge));
    else if (place === 'calls') for (const one of next) follow(one, [...path, edge.to]);
  };
  for (const edge of [...failing.filter(({ from }) => from === USERS), ...failing]) follow(edge, [edge.from]);
  return [...causes];
}
