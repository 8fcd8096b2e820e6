import type { ActionRecord, Cargo, StepKind, WaitKind } from '../../../protocol/index.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { lastAction } from '../../state/queries/actions.ts';
import type { Store, World } from '../../state/index.ts';
import { leadsIn } from '../../../read-cluster/outage.ts';
import { shownTrips, travelUs } from './travelers.ts';
import { stepOf } from './names.ts';
import { isBlocked, isOmitted, listedSteps, listsWait, MAX_STEPS } from './steps.ts';
import { isTaught } from './useShownAction.ts';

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

/** The component that ends each wait. The other waits are for nobody that the stage draws. */
const WAITERS: readonly (readonly [RegExp, string])[] = [
  [
    /^(controller|confirm|attach|endpoints|collect|notice|evict|untaint|metrics|stabilization)$/,
    'kube-controller-manager',
  ],
  [/^schedule$/, 'kube-scheduler'],
  [/^balancer$/, 'cloud-controller-manager'],
  [/^(start|ready|finish|stop|report)$/, 'kubelet'],
];

/** The ID of the actor that an action waits for, unless that can't work. */
export function waiterOf({ wait }: ActionRecord, world: World): string | undefined {
  const [, component] = WAITERS.find(([kinds]) => kinds.test(wait?.kind ?? '')) ?? [];
  if (!wait || !component || /^(kube-|etcd|node)/.test(wait.obstacle ?? '')) return undefined;
  const record = world.object(wait.objects[0] ?? '');
  const node = record?.resource === 'nodes' ? record.object.metadata.name : record && nodeNameOf(record);
  const machines = component === 'kubelet' ? [node] : world.machinesByRole.keys('control-plane');
  const actors = machines.flatMap((machine) => world.get('actors', `${machine}/${component}`) ?? []);
  return actors.find((actor) => actor.state === 'running' && leadsIn(actor) !== false)?.id;
}

/** The actor of the step that an action waits for, unless the traveler of the step before is still on its way. */
export function nextActorOf(store: Store, action: ActionRecord | undefined): string | undefined {
  if (!action?.wait) return undefined;
  const [trip, ...others] = shownTrips(store).filter(({ isFollower }) => !isFollower);
  // A lesson lists only the steps that have happened.
  if (!trip) return listsWait(action) && !isTaught(store) ? waiterOf(action, store.world) : undefined;
  const isStored = travelUs(store) >= (trip.failure?.atUs ?? trip.legs[2]?.sentUs ?? Infinity);
  if (isStored || others.length > 0 || isBlocked(action) || action !== lastAction(store.world)) return undefined;
  const [[step, wait] = [], { from }] = [outcomeOf(trip.cargo), trip.legs[0]!];
  if (!step || wait !== action.wait.kind || from.startsWith('users/')) return undefined;
  return !stepOf(action, step) && !isOmitted(action, step) && listedSteps(action).length < MAX_STEPS ? from : undefined;
}
