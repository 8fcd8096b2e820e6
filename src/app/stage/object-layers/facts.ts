// What the subject layers say about their objects.
import type { ApiRequestReading, ObjectRecord } from '../../../protocol/index.ts';
import { isCordoned } from '../../../read-cluster/nodes.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { isActive, nodeNameOf } from '../../../read-cluster/pods.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import type { World } from '../../state/index.ts';
import { keyOf, objectsOf } from '../../../read-cluster/objects.ts';
import { slotOf, type SlotPod } from '../desired-state/workloads.ts';
import { apiRequests, definitionOf, definitionsOf, refusedAtUs, type Moment } from './choose-layer.ts';

/** A request or a refusal is drawn for this long, in virtual time. */
const RECENT_US = 15_000_000;

/**
 * The pods that an object counts. None counts a pod that has ended or is being deleted, and a controller leaves out
 * those of another controller.
 */
export function selectedPods(world: World, record: ObjectRecord): ObjectRecord[] {
  const { uid } = record.object.metadata;
  return objectsOf(world, 'pods')
    .filter((pod) => selects(record, pod) && isActive(pod))
    .filter((pod) => !record.resource.endsWith('sets') || (controllerOf(pod)?.uid ?? uid) === uid);
}

export interface BudgetFacts {
  /** `status.desiredHealthy` and `status.disruptionsAllowed`. */
  readonly floor: number;
  readonly allowed: number;
  /** Ready pods come first. A pod that is expected but doesn't exist is undefined. */
  readonly slots: readonly (SlotPod | undefined)[];
  readonly ready: number;
  readonly state: 'noPods' | 'spare' | 'below' | 'waiting' | 'none';
  /** The keys of the pods whose eviction it has refused, and still would. */
  readonly refused: readonly string[];
}

export function budgetFacts(moment: Moment, budget: ObjectRecord): BudgetFacts {
  const { world, nowUs } = moment;
  const {
    desiredHealthy: floor = 0,
    disruptionsAllowed: allowed = 0,
    expectedPods = 0,
  } = budget.object['status'] ?? {};
  const pods = selectedPods(world, budget);
  const sorted = pods.map(slotOf).sort((a, b) => Number(b.state === 'ready') - Number(a.state === 'ready'));
  const ready = sorted.filter(({ state }) => state === 'ready').length;
  // With a number in `minAvailable`, `expectedPods` also counts those that are terminating.
  const expected = typeof budget.object['spec']?.minAvailable === 'number' ? 0 : expectedPods;
  const slots = Array.from({ length: Math.max(floor, expected, pods.length) }, (_, index) => sorted[index]);
  const blocked = ready < floor ? 'below' : ready < slots.length ? 'waiting' : 'none';
  const isRefused = (pod: ObjectRecord): boolean => {
    const atUs = refusedAtUs(moment, keyOf(pod));
    const node = world.object(`nodes/${nodeNameOf(pod)}`);
    return allowed === 0 && atUs !== undefined && (isCordoned(node) || nowUs - atUs < RECENT_US);
  };
  const state = pods.length === 0 ? 'noPods' : allowed > 0 ? 'spare' : blocked;
  return { floor, allowed, slots, ready, state, refused: pods.filter(isRefused).map(keyOf) };
}

/** The keys of the objects that name this one as an owner, workloads first. */
export function ownedBy(world: World, { object: { metadata } }: ObjectRecord): string[] {
  const rank = (key: string): number => Number(!/^(deployments|statefulsets|daemonsets|jobs)\//.test(key));
  return [...world.tables.objects]
    .filter(([, { object }]) => object.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid))
    .map(([key]) => key)
    .sort((a, b) => rank(a) - rank(b));
}

/** The plain fields of an object's spec, as lines of YAML. */
export const specLines = ({ object }: ObjectRecord): string[] =>
  Object.entries(object['spec'] ?? {}).flatMap(([name, value]) =>
    typeof value === 'object' ? [] : `${name}: ${String(value)}`,
  );

/** A `get` that finds nothing is how a controller learns that something is missing. */
export const isRefusal = ({ code, verb }: ApiRequestReading): boolean =>
  code >= 400 && (code !== 404 || verb !== 'get');

/** The pod that last asked for a custom resource, with its recent requests, newest first. */
export function operatorRequests({ world, nowUs }: Moment): { pod: string; requests: ApiRequestReading[] } | undefined {
  const custom = definitionsOf(world);
  const all = apiRequests(world).sort((a, b) => b.atUs - a.atUs);
  const pod = all.find((request) => custom.includes(definitionOf(request)))?.about;
  if (pod === undefined) return undefined;
  const requests = all.filter(({ about, atUs }) => about === pod && nowUs - atUs < RECENT_US);
  return { pod, requests };
}

/** How many pods a ReplicaSet had when its controller first created or deleted one after `fromUs`. */
export function countedSince({ marks, nowUs }: Moment, { object }: ObjectRecord, fromUs: number): number | undefined {
  const decision = marks
    .between(fromUs - 1, nowUs)
    .find(
      ({ method, params }) => /^replicaset\.\w+-pod$/.test(method) && params['replicaset'] === object.metadata.name,
    );
  return decision && Number(decision.params['actual']);
}
