import type { ActionRecord, Cargo, StepKind } from '../../../protocol/index.ts';
import type { Store } from '../../state/index.ts';
import { shownTrips, travelUs } from '../travel/travelers.ts';
import { stepOf } from './names.ts';
import { isOmitted, listedSteps, MAX_STEPS } from './steps.ts';

/** The step that a component's write becomes when etcd stores it. */
function stepKindOf(cargo: Cargo): StepKind | undefined {
  if (cargo.type === 'deletion') return cargo.isEviction ? 'evicted' : 'deleted';
  if (cargo.type === 'endpoints') return cargo.isMore ? 'listed' : 'unlisted';
  if (cargo.type === 'replicas') return cargo.kind === 'ReplicaSet' ? 'replicaset' : 'rescaled';
  const others = { 'new-pod': 'created', binding: 'scheduled', 'not-ready': 'not-ready' } as const;
  return cargo.type in others ? others[cargo.type as keyof typeof others] : undefined;
}

/** The actor of an action's next step, while its traveler is on the way to etcd. That step is then the current one. */
export function nextActorOf(store: Store, action: ActionRecord | undefined): string | undefined {
  if (!action || action.result) return undefined;
  const [trip, ...others] = shownTrips(store).filter(({ isFollower }) => !isFollower);
  if (!trip || others.length > 0 || travelUs(store) >= (trip.failure?.atUs ?? trip.legs[2]?.sentUs ?? Infinity))
    return undefined;
  const [kind, { from }] = [stepKindOf(trip.cargo), trip.legs[0]!];
  const isNext = kind && !stepOf(action, kind) && !isOmitted(action, kind) && listedSteps(action).length < MAX_STEPS;
  return isNext && !from.startsWith('users/') ? from : undefined;
}
