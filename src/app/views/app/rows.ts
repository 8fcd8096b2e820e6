import type { ObjectRecord } from '../../../protocol/index.ts';
import type { PodLike } from '../../registry/attachments/attachment.ts';
import { config } from '../../registry/attachments/config.ts';
import { service } from '../../registry/attachments/network.ts';
import { disruptionBudget } from '../../registry/attachments/scheduling.ts';
import { volume } from '../../registry/attachments/volume.ts';
import { podView } from '../../stage/pod-view.ts';
import { endpointsOf } from '../../state/endpoints.ts';
import { versionOf } from '../../stage/workload-colors.ts';
import { conditionOf, controllerOf, nodeNameOf, splitObjectKey, type World } from '../../state/index.ts';
import { podStateOf } from '../drawing/parts.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { createdUs } from '../drawing/records.ts';
import { keyOf } from '../drawing/workloads.ts';
import { countsOf } from '../../stage/desired-state/workloads.ts';
import { crowdsOf, type Crowd } from './crowds.ts';
import { claimsOfStatefulSet, diskOf } from './disks.ts';
import type { Extra, Health, PodFacts, Row, ServiceFacts } from './model.ts';
import { NO_NODE, placeOf, type Place } from './places.ts';

const RESOURCES = ['deployments', 'statefulsets', 'daemonsets', 'cronjobs', 'replicasets', 'jobs', 'pods'];
const PARENTS = /^(Deployment|StatefulSet|DaemonSet|CronJob|ReplicaSet|Job|Node)$/;
/** A pod that still isn't Ready after this long counts as trouble. */
const STARTING_US = 45_000_000;

export const isSystem = (namespace: string): boolean => /^kube-(system|public|node-lease|flannel)$/.test(namespace);
export const ownKeys = (world: World, resource: string): string[] =>
  world.byResource.keys(resource).filter((key) => !isSystem(splitObjectKey(key).namespace) && world.filter.shows(key));

const isOver = ({ object }: ObjectRecord): boolean => /^(Succeeded|Failed)$/.test(String(object['status']?.phase));
const isDeleted = ({ object }: ObjectRecord): boolean => object.metadata.deletionTimestamp !== undefined;

/** The object itself and everything that it controls, directly or not. */
const familyOf = (world: World, record: ObjectRecord): ObjectRecord[] => [
  record,
  ...world.byOwner.keys(record.object.metadata.uid ?? '-').flatMap((key) => familyOf(world, world.object(key)!)),
];

function podFacts(world: World, places: readonly Place[], record: ObjectRecord): PodFacts {
  const node = nodeNameOf(record);
  const { name, status } = podView(record);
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

function causeOf(family: readonly ObjectRecord[]): Row['cause'] {
  const failure = conditionOf(family[0]!, 'ReplicaFailure') as { readonly message?: string } | undefined;
  if (failure) return failure.message?.includes('exceeded quota') ? 'quota' : 'refused';
  return family.some((one) => conditionOf(one, 'PodScheduled')?.status === 'False') ? 'unschedulable' : undefined;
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

function extrasOf(world: World, { object }: ObjectRecord, template: PodLike): Extra[] {
  const named = (key: string) => ({ key, name: splitObjectKey(key).name });
  const budgets = disruptionBudget.find(template, world).map((key): Extra => {
    const spare = Number(world.object(key)!.object['status']?.disruptionsAllowed ?? 0);
    const { minAvailable, maxUnavailable = 0 } = world.object(key)!.object['spec'] ?? {};
    const bounds = minAvailable === undefined ? `maxUnavailable: ${maxUnavailable}` : `minAvailable: ${minAvailable}`;
    return { ...named(key), kind: 'PodDisruptionBudget', spare, bounds };
  });
  const autoscalers = world.byResource.keys('horizontalpodautoscalers').flatMap((key): Extra[] => {
    const { scaleTargetRef: target, minReplicas = 1, maxReplicas } = world.object(key)!.object['spec'] ?? {};
    const isOwn = target?.kind === object.kind && target?.name === object.metadata.name;
    if (!isOwn || splitObjectKey(key).namespace !== object.metadata.namespace) return [];
    return [{ ...named(key), kind: 'HorizontalPodAutoscaler', bounds: `${minReplicas}–${maxReplicas}` }];
  });
  const documents = [...new Set(config.find(template, world))].map((key): Extra => ({
    ...named(key),
    kind: key.startsWith('secrets/') ? 'Secret' : 'ConfigMap',
    isMissing: !world.object(key),
  }));
  return [...budgets, ...autoscalers, ...documents];
}

function templateOf({ object }: ObjectRecord): PodLike {
  const { metadata, spec } = (object['spec']?.jobTemplate?.spec?.template ??
    object['spec']?.template ??
    object) as PodLike;
  return { metadata: { ...metadata, namespace: object.metadata.namespace ?? '' }, spec };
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
function conditionOfWorkload({ world, atUs, largeCluster }: Snapshot, family: ObjectRecord[], crowds: Crowd[]) {
  const record = family[0]!;
  const counts = rowCountsOf(record);
  const pods = family.filter(({ resource }) => resource === 'pods');
  const live = pods.filter((pod) => !isOver(pod) && !isDeleted(pod));
  const sum = (count: (crowd: Crowd) => number): number => crowds.reduce((total, crowd) => total + count(crowd), 0);
  const isTask = /jobs$/.test(record.resource) || isOver(record);
  const alive = largeCluster.exists
    ? sum(({ ok }) => ok)
    : live.filter((pod) => podStateOf(world, pod) === 'ok').length;
  const isLost = (pod: ObjectRecord): boolean => /dead|unreachable/.test(podStateOf(world, pod));
  const hasLost = pods.some(isLost) || sum(({ dead }) => dead) > 0;
  const working = isTask || !hasLost ? counts.ready : Math.min(counts.ready, alive);
  const isStuck = (pod: ObjectRecord): boolean =>
    podView(pod).tone === 'bad' || (!isTask && !podView(pod).ready && atUs - createdUs(pod) > STARTING_US);
  const cause = causeOf(family);
  const hasFailed = conditionOf(record, 'Failed')?.status === 'True' || record.object['status']?.phase === 'Failed';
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
  const family = familyOf(world, record);
  const template = templateOf(record);
  const pods = family
    .filter(({ resource }) => resource === 'pods' && (!largeCluster.exists || record.resource === 'pods'))
    .sort((a, b) => (record.resource === 'statefulsets' ? 0 : createdUs(a) - createdUs(b)))
    .map((pod) => podFacts(world, places, pod))
    .sort((a, b) => Number(a.ordinal ?? 0) - Number(b.ordinal ?? 0));
  const crowds = crowdsByPlace(snapshot, places, record);
  const condition = conditionOfWorkload(snapshot, family, Object.values(crowds));
  const claims = [...pods.flatMap((pod) => pod.claims), ...volume.find(template, world)];
  const disks = [...new Set([...claims, ...(largeCluster.exists ? [] : claimsOfStatefulSet(world, record))])].map(
    (claim) => diskOf(world, places, claim, pods),
  );
  const services = service.find(template, world).map((one) => serviceOf(world, one, condition));
  const extras = extrasOf(world, record, template);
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
