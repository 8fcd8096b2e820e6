import type { ObjectRecord } from '../../../protocol/index.ts';
import { conditionOf, createdUs, isTrue, keyOf, splitObjectKey } from '../../../read-cluster/objects.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { podStateOf, podStatusOf } from '../../../read-cluster/pod-status.ts';
import { hasFinished, isActive, nodeNameOf } from '../../../read-cluster/pods.ts';
import { autoscalersOf, countsOf, type PodLike, podsOf, templateOf } from '../../../read-cluster/workloads.ts';
import { config } from '../../kit/attachments/config.ts';
import { service } from '../../kit/attachments/network.ts';
import { disruptionBudget } from '../../kit/attachments/scheduling.ts';
import { volume } from '../../kit/attachments/volume.ts';
import { endpointsOf } from '../../../read-cluster/endpoints.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { crowdsOf, type Crowd } from './crowds.ts';
import { diskOf } from './disks.ts';
import { claimsOfStatefulSet } from '../../../read-cluster/disks.ts';
import type { Extra, Health, PodFacts, Row, ServiceFacts } from './model.ts';
import { NO_NODE, placeOf, type Place } from './places.ts';

const RESOURCES = ['deployments', 'statefulsets', 'daemonsets', 'cronjobs', 'replicasets', 'jobs', 'pods'];
const PARENTS = /^(Deployment|StatefulSet|DaemonSet|CronJob|ReplicaSet|Job|Node)$/;
/** A pod that still isn't Ready after this long counts as trouble. */
const STARTING_US = 45_000_000;

export const isSystem = (namespace: string): boolean => /^kube-(system|public|node-lease|flannel)$/.test(namespace);
export const ownKeys = (world: World, resource: string): string[] =>
  world.byResource.keys(resource).filter((key) => !isSystem(splitObjectKey(key).namespace) && world.filter.shows(key));

function podFacts(world: World, places: readonly Place[], record: ObjectRecord): PodFacts {
  const node = nodeNameOf(record);
  const { name, status } = podStatusOf(record);
  return {
    key: keyOf(record),
    name,
    place: placeOf(places, { node, zone: world.get('machines', node)?.zone }) ?? (node === '' ? NO_NODE : node),
    state: podStateOf(world, record),
    status,
    version: versionOf(record),
    ordinal: controllerOf(record)?.kind === 'StatefulSet' ? name.slice(name.lastIndexOf('-') + 1) : undefined,
    claims: volume.find(record.object, world),
  };
}

/** A CronJob has no desired number of pods. */
const rowCountsOf = (record: ObjectRecord) =>
  record.resource === 'cronjobs' ? { desired: 0, ready: 0 } : countsOf(record);

function causeOf(workload: ObjectRecord, pods: readonly ObjectRecord[]): Row['cause'] {
  const failure = conditionOf(workload, 'ReplicaFailure');
  if (failure) return failure.message?.includes('exceeded quota') ? 'quota' : 'refused';
  return pods.some((one) => conditionOf(one, 'PodScheduled')?.status === 'False') ? 'unschedulable' : undefined;
}

function serviceOf(world: World, key: string, row?: Pick<Row, 'health'>): ServiceFacts {
  const { type = 'ClusterIP', clusterIP, selector } = world.object(key)!.object['spec'] ?? {};
  const endpoints = endpointsOf(world, key);
  const ready = endpoints.filter((endpoint) => endpoint.ready);
  const dead = ready.filter((endpoint) => endpoint.dead).length;
  const isShort = dead > 0 || row?.health === 'degraded';
  const tone = !selector ? 'done' : ready.length === dead ? 'bad' : isShort ? 'wait' : 'ok';
  const counts = { total: endpoints.length, ready: ready.length, dead };
  return { key, name: splitObjectKey(key).name, type: clusterIP === 'None' ? 'Headless' : type, ...counts, tone };
}

function extrasOf(world: World, workload: string, template: PodLike): Extra[] {
  const named = (key: string) => ({ key, name: splitObjectKey(key).name });
  const budgets = disruptionBudget.find(template, world).map((key): Extra => {
    const spare = Number(world.object(key)!.object['status']?.disruptionsAllowed ?? 0);
    const { minAvailable, maxUnavailable = 0 } = world.object(key)!.object['spec'] ?? {};
    const bounds = minAvailable === undefined ? `maxUnavailable: ${maxUnavailable}` : `minAvailable: ${minAvailable}`;
    return { ...named(key), kind: 'PodDisruptionBudget', spare, bounds };
  });
  const autoscalers = autoscalersOf(world, workload).map((one): Extra => {
    const { minReplicas = 1, maxReplicas } = one.object['spec'];
    return { ...named(keyOf(one)), kind: 'HorizontalPodAutoscaler', bounds: `${minReplicas}–${maxReplicas}` };
  });
  const documents = [...new Set(config.find(template, world))].map((key): Extra => ({
    ...named(key),
    kind: key.startsWith('secrets/') ? 'Secret' : 'ConfigMap',
    isMissing: !world.object(key),
  }));
  return [...budgets, ...autoscalers, ...documents];
}

function crowdsByPlace({ largeCluster }: Snapshot, places: readonly Place[], { object }: ObjectRecord): Row['crowds'] {
  const byPlace: Record<string, Crowd> = {};
  const root = `${object.metadata.namespace}/${object.kind}/${object.metadata.name}`;
  for (const [zone, { ok, dead, wait }] of (largeCluster.exists && crowdsOf(largeCluster).get(root)) || []) {
    const place = placeOf(places, { zone }) ?? NO_NODE;
    const sum = byPlace[place] ?? { ok: 0, dead: 0, wait: 0 };
    byPlace[place] = { ok: sum.ok + ok, dead: sum.dead + dead, wait: sum.wait + wait };
  }
  return byPlace;
}

/** How a workload is really doing, which Kubernetes may not know yet. */
function conditionOfWorkload({ world, atUs, largeCluster }: Snapshot, record: ObjectRecord, crowds: Crowd[]) {
  const counts = rowCountsOf(record);
  const pods = podsOf(world, record);
  const live = pods.filter(isActive);
  const sum = (count: (crowd: Crowd) => number): number => crowds.reduce((total, crowd) => total + count(crowd), 0);
  const isTask = /jobs$/.test(record.resource) || hasFinished(record);
  const alive = largeCluster.exists
    ? sum(({ ok }) => ok)
    : live.filter((pod) => podStateOf(world, pod) === 'ok').length;
  const isLost = (pod: ObjectRecord): boolean => /dead|unreachable/.test(podStateOf(world, pod));
  const hasLost = pods.some(isLost) || sum(({ dead }) => dead) > 0;
  const working = isTask || !hasLost ? counts.ready : Math.min(counts.ready, alive);
  const isStuck = (pod: ObjectRecord): boolean =>
    podStatusOf(pod).tone === 'bad' || (!isTask && !podStatusOf(pod).ready && atUs - createdUs(pod) > STARTING_US);
  const cause = causeOf(record, pods);
  const hasFailed = isTrue(record, 'Failed') || record.object['status']?.phase === 'Failed';
  const hasProblem = cause !== undefined || hasFailed || live.some(isStuck) || (isTask && live.some(isLost));
  const isShort = working < counts.desired && (hasProblem || hasLost || largeCluster.exists);
  const health: Health =
    isShort && working === 0
      ? 'down'
      : isShort || hasProblem
        ? 'degraded'
        : hasLost && (isTask || working > 0)
          ? 'recovered'
          : 'fine';
  const existing = record.resource === 'deployments' ? live : pods;
  const missing = isTask || largeCluster.exists ? 0 : Math.max(0, counts.desired - existing.length);
  return { ...counts, working, missing, health, cause };
}

function rowOf(snapshot: Snapshot, places: readonly Place[], key: string): Row {
  const { world, subjects, largeCluster } = snapshot;
  const record = world.object(key)!;
  const template = templateOf(record);
  const pods = (largeCluster.exists && record.resource !== 'pods' ? [] : podsOf(world, record))
    .sort((a, b) => (record.resource === 'statefulsets' ? 0 : createdUs(a) - createdUs(b)))
    .map((pod) => podFacts(world, places, pod))
    .sort((a, b) => Number(a.ordinal ?? 0) - Number(b.ordinal ?? 0));
  const crowds = crowdsByPlace(snapshot, places, record);
  const condition = conditionOfWorkload(snapshot, record, Object.values(crowds));
  const claims = [...pods.flatMap((pod) => pod.claims), ...volume.find(template, world)];
  const disks = [
    ...new Set([...claims, ...(largeCluster.exists ? [] : claimsOfStatefulSet(world, record).keys())]),
  ].map((claim) => diskOf(world, places, claim, pods));
  const services = service.find(template, world).map((one) => serviceOf(world, one, condition));
  const extras = extrasOf(world, key, template);
  const isSubject = [{ key }, ...pods, ...disks, ...services, ...extras].some((one) => subjects.includes(one.key));
  const { namespace, name } = splitObjectKey(key);
  const { kind, spec } = record.object;
  const schedule = spec?.schedule as string | undefined;
  return { key, kind, namespace, name, ...condition, schedule, pods, crowds, disks, services, extras, isSubject };
}

function rowOfLoneService({ world, subjects }: Snapshot, key: string): Row {
  const services = [serviceOf(world, key)];
  const { namespace, name } = splitObjectKey(key);
  const health = services[0]!.tone === 'bad' ? 'degraded' : 'fine';
  const counts = { desired: 0, ready: 0, working: 0, missing: 0, cause: undefined, schedule: undefined };
  const parts = { pods: [], crowds: {}, disks: [], services, extras: [] };
  return { key, kind: 'Service', namespace, name, health, ...counts, ...parts, isSubject: subjects.includes(key) };
}

/** The user's workloads, oldest first, and then the Services that select none of them. */
export function rowsOf(snapshot: Snapshot, places: readonly Place[]): Row[] {
  const { world } = snapshot;
  const workloads = RESOURCES.flatMap((resource) => ownKeys(world, resource))
    .filter((key) => !PARENTS.test(controllerOf(world.object(key)!)?.kind ?? ''))
    .map((key) => ({ key, atUs: createdUs(world.object(key)!) }))
    .sort((a, b) => a.atUs - b.atUs)
    .map(({ key }) => rowOf(snapshot, places, key));
  const used = new Set(workloads.flatMap(({ services }) => services.map(({ key }) => key)));
  const lone = ownKeys(world, 'services').filter((key) => !used.has(key) && key !== 'services/default/kubernetes');
  return [...workloads, ...lone.map((key) => rowOfLoneService(snapshot, key))];
}
