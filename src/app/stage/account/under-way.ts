import type { ActionRecord, Cargo, StepKind, WaitKind } from '../../../protocol/index.ts';
import { lastAction } from '../../state/actions.ts';
import type { Store } from '../../state/index.ts';
import { shownTrips, travelUs } from '../travel/travelers.ts';
import { stepOf } from './names.ts';
import { isBlocked, isOmitted, listedSteps, MAX_STEPS } from './steps.ts';

/** The step that a component's write becomes when etcd stores it, and the wait that this ends. */
function outcomeOf(cargo: Cargo): readonly [StepKind, WaitKind] | undefined {
  switch (cargo.type) {
    case 'replicas':
      return cargo.kind === 'ReplicaSet' ? ['replicaset', 'controller'] : undefined;
    case 'new-pod':
      return ['created', 'controller'];
    case 'binding':
      return ['scheduled', 'schedule'];
    case 'endpoints':
      return cargo.isMore ? ['listed', 'endpoints'] : undefined;
    case 'deletion':
      return cargo.isEviction ? ['evicted', 'evict'] : ['deleted', 'controller'];
    case 'not-ready':
      return ['not-ready', 'notice'];
    default:
      return undefined;
  }
}

/** The actor of the step that an action waits for, while its traveler is on the way to etcd. */
export function nextActorOf(store: Store, action: ActionRecord | undefined): string | undefined {
  if (!action?.wait || isBlocked(action) || action !== lastAction(store.world)) return undefined;
  const [trip, ...others] = shownTrips(store).filter(({ isFollower }) => !isFollower);
  if (!trip || others.length > 0 || travelUs(store) >= (trip.failure?.atUs ?? trip.legs[2]?.sentUs ?? Infinity))
    return undefined;
  const [[step, wait] = [], { from }] = [outcomeOf(trip.cargo), trip.legs[0]!];
  if (!step || wait !== action.wait.kind || from.startsWith('users/')) return undefined;
  return !stepOf(action, step) && !isOmitted(action, step) && listedSteps(action).length < MAX_STEPS ? from : undefined;
}
