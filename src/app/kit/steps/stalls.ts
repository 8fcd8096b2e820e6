// Why the recovery from a node's failure is stuck.
import type { ActionRecord, ObjectRecord } from '../../../protocol/index.ts';
import { allowedValues, claimsOf, disksOf, type Disk } from '../../../read-cluster/disks.ts';
import { isOutOfService, isPoweredOff } from '../../../read-cluster/nodes.ts';
import { isReady, objectsOf } from '../../../read-cluster/objects.ts';
import { obstaclesIn } from '../../../read-cluster/obstacles.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { templateOf } from '../../../read-cluster/workloads.ts';
import type { World } from '../../state/index.ts';
import { controllerIn, isOfService, podsIn, say, type Voice } from './names.ts';
import { obstacleOf } from './steps.ts';

/** Each has its texts in the `stalls` namespace. */
type Cause =
  'unconfirmed' | 'disk' | 'local' | 'zone' | 'outOfService' | 'noNodes' | 'room' | 'paused' | 'allDown' | 'tolerated';

export interface Stall {
  readonly cause: Cause;
  /** The keys of the pods that it holds up. */
  readonly pods: readonly string[];
  readonly count: number;
  /** The node at fault, and whether it really has no power. */
  readonly node: string;
  readonly isOff: boolean;
  /** The kind of the first pod's controller, the zone at fault, and a variant of the reason. */
  readonly values: Readonly<Record<string, string | undefined>>;
}

const ZONE_LABEL = 'topology.kubernetes.io/zone';
const zoneOf = (node: ObjectRecord | undefined): string | undefined => node?.object.metadata.labels?.[ZONE_LABEL];

type Finding = readonly [cause: Cause, node?: string | undefined, values?: Stall['values']];

/** Why no node is left for a pod that has these disks, whatever else it waits for. */
function placeFinding(world: World, disks: readonly Disk[], workers: readonly ObjectRecord[]): Finding | undefined {
  const home = disks.find((disk) => disk.home)?.home;
  const [zone] = disks.flatMap(({ volume }) => allowedValues(world.object(volume), /zone$/));
  const allowed = workers.filter((one) => (home ? one.object.metadata.name === home : !zone || zoneOf(one) === zone));
  if (allowed.some((one) => isReady(one) && !isOutOfService(one))) return undefined;
  const returned = allowed.find(isReady)?.object.metadata.name;
  if (returned) return ['outOfService', returned];
  return home ? ['local', home] : workers.some(isReady) ? ['zone', undefined, { zone }] : ['noNodes'];
}

function findingOf(world: World, { wait }: ActionRecord, pod: ObjectRecord): Finding | undefined {
  const workers = world.machinesByRole.keys('worker').flatMap((name) => world.object(`nodes/${name}`) ?? []);
  const disks = disksOf(world).filter(({ key }) => claimsOf(templateOf(pod)).includes(key));
  const node = nodeNameOf(pod);
  switch (wait!.obstacle) {
    case 'unconfirmed':
      // A node that is only silent may well run the pod again.
      return (
        (isPoweredOff(world, node) && placeFinding(world, disks, workers)) || [
          'unconfirmed',
          node,
          { context: disks[0] && 'disk' },
        ]
      );
    case 'disk': {
      const holder = disks.flatMap(({ nodes }) => nodes).find((one) => one !== node);
      const isInUse = disks.some(({ pods }) => pods.some((key) => nodeNameOf(world.object(key)!) === holder));
      return ['disk', holder, { context: isInUse ? undefined : 'forced' }];
    }
    case 'paused': {
      const [all, zone] = [objectsOf(world, 'nodes'), zoneOf(world.object(`nodes/${node}`))];
      const context = zone && all.some((one) => (zoneOf(one) ?? zone) !== zone) ? 'zone' : undefined;
      return [all.some(isReady) ? 'paused' : 'allDown', node, { zone, context }];
    }
    case 'tolerated':
      return ['tolerated', node];
    default: {
      const conditions: readonly { readonly message?: string }[] = pod.object['status']?.conditions ?? [];
      const lack = obstaclesIn(conditions[0]?.message ?? '').find(({ what }) => what === 'cpu' || what === 'memory');
      const returned = workers.find((one) => isReady(one) && isOutOfService(one))?.object.metadata.name;
      const room: Finding = returned ? ['outOfService', returned] : ['room', undefined, { context: lack?.what }];
      return placeFinding(world, disks, workers) ?? (lack && room);
    }
  }
}

/** Undefined if the action isn't stuck because of a node's failure, or if only the diagnosis can say why. */
export function stallOf(world: World, action: ActionRecord): Stall | undefined {
  const { wait, kind } = action;
  const isOfNode = /^(node-failure|node-repair|remove-node)$/.test(kind) || isOfService(action);
  const isKnown = wait?.obstacle && wait.obstacle !== obstacleOf(wait);
  const lacksNode = wait?.obstacle === 'unschedulable' && (isOfNode || world.poweredOff.count('') > 0);
  const pod = (isKnown || lacksNode) && world.object(wait!.objects[0]!);
  const [cause, node = '', values] = (pod && findingOf(world, action, pod)) || [];
  if (!pod || !cause || (cause === 'room' && !isOfNode)) return undefined;
  // The other pods may have other disks.
  const pods = /^(local|zone|disk)$/.test(cause) ? wait!.objects.slice(0, 1) : wait!.objects;
  const count = pods === wait!.objects ? wait!.count : 1;
  return {
    cause,
    pods,
    count,
    node,
    isOff: isPoweredOff(world, node),
    values: { ...values, kind: controllerOf(pod)?.kind },
  };
}

/** One of a stall's texts, such as `zone.title`. */
export function stallText({ pods: objects, count, node, values }: Stall, key: string, voice: Voice): string {
  const [pods, controller] = [podsIn({ objects, count }, voice), controllerIn(values['kind'], voice)];
  return say(voice, `stalls:${key}`, { ...values, pods, count, node, controller });
}
