// Chooses what the folded control plane draws at full size: selectors, a disruption budget or custom resources.
import type { ApiRequestReading, ObjectRecord, WireChange } from '../../../protocol/index.ts';
import { resourceOfKind } from '../../../protocol/teaching/stage-names.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { refersTo } from '../../state/navigation/highlight.ts';
import type { World } from '../../state/index.ts';
import { selectorOf, selects } from '../../../read-cluster/selectors.ts';
import { isJustImported, lastAction } from '../../state/queries/actions.ts';
import type { Marks } from '../../../world/marks.ts';

/** Only one of these layers is drawn at a time. Settings store these names. */
export const objectLayerNames = ['selectors', 'budget', 'operator'] as const;
export type ObjectLayerName = (typeof objectLayerNames)[number];

export interface ObjectLayer {
  readonly name: ObjectLayerName;
  /** The objects that it is about, most important first. */
  readonly keys: readonly string[];
}

export interface Moment {
  readonly world: World;
  readonly marks: Marks;
  readonly nowUs: number;
}

/** The result of a user's change stays the subject for this long, unless they do something else. */
const CHANGE_US = 120_000_000;
/** `kubectl drain` repeats a refused eviction every 5 s. The budget stays while the last replacement starts. */
const REFUSAL_US = 30_000_000;

const ownKeys = (world: World, ...resources: string[]): string[] =>
  resources
    .flatMap((resource) => world.byResource.keys(resource))
    .filter((key) => !key.includes('/kube-system/') && world.filter.shows(key));

/** The keys of the CustomResourceDefinitions. The Gateway API has its own cards. */
export const definitionsOf = (world: World): string[] =>
  world.byResource.keys('customresourcedefinitions').filter((key) => !/\.(k8s\.io|nginx\.org)$/.test(key));

export const definitionOf = ({ resource, group }: ApiRequestReading): string =>
  `customresourcedefinitions/${resource}.${group}`;

/** Oldest first. A custom resource's key has its group only if another resource has the same plural. */
function instancesOf(world: World, definition: string): string[] {
  const { group, names } = world.object(definition)!.object['spec'];
  const createdOf = (key: string): string => world.object(key)!.object.metadata.creationTimestamp ?? '';
  return ownKeys(world, names.plural, `${names.plural}.${group}`)
    .filter((key) => world.object(key)!.object.apiVersion.startsWith(`${group}/`))
    .sort((a, b) => createdOf(a).localeCompare(createdOf(b)));
}

/** Each pod's latest request for each verb and resource. */
export const apiRequests = (world: World): ApiRequestReading[] =>
  [...world.tables.readings.values()].filter((reading) => reading.type === 'api-request');

/** When the API server last refused to evict a pod because of a budget, in virtual µs. */
export const refusedAtUs = ({ marks, nowUs }: Moment, pod: string): number | undefined =>
  marks.about(pod).findLast(({ atUs, params }) => atUs <= nowUs && params['code'] === 429)?.atUs;

/** Everything that a layer can draw. */
export function candidatesOf(name: ObjectLayerName, world: World): string[] {
  if (name === 'operator') return definitionsOf(world).flatMap((key) => instancesOf(world, key));
  if (name === 'budget') return ownKeys(world, 'poddisruptionbudgets');
  return ownKeys(world, 'replicasets', 'statefulsets', 'daemonsets', 'services').filter(
    (key) => selectorOf(world.object(key)) && world.object(key)!.object['spec'].replicas !== 0,
  );
}

/** The subject that a step's `show` asks for. A Deployment stands for its ReplicaSets. */
export function namedObjectLayer(shown: readonly string[], world: World): ObjectLayer | undefined {
  if (shown.includes('operator')) return { name: 'operator', keys: candidatesOf('operator', world) };
  const hasBudget = shown.some((one) => resourceOfKind(one.split('/')[0]!) === 'poddisruptionbudgets');
  if (!hasBudget && !shown.includes('selector')) return undefined;
  const name = hasBudget ? 'budget' : 'selectors';
  const all = candidatesOf(name, world);
  const ownerOf = (key: string): string =>
    `deployments/${splitObjectKey(key).namespace}/${controllerOf(world.object(key)!)?.name}`;
  const named = shown.flatMap((one) => all.filter((key) => refersTo(one, key) || refersTo(one, ownerOf(key))));
  return { name, keys: named.length > 0 ? [...new Set(named)] : all };
}

/** The subject that explains what is happening in free play, if there is one. */
export function neededObjectLayer(moment: Moment): ObjectLayer | undefined {
  const { world, nowUs } = moment;
  if (isJustImported(world, nowUs)) return undefined;
  const actedUs = Math.max(nowUs - CHANGE_US, lastAction(world, nowUs)?.atUs ?? Infinity);
  const writes = world.userWrites.filter(({ atUs }) => atUs >= actedUs && atUs <= nowUs);
  const found = [
    { name: 'budget', keys: blockingBudgets(moment, writes) },
    { name: 'selectors', keys: [...new Set(writes.flatMap((write) => changedSelections(write, world)))] },
    { name: 'operator', keys: activeResources(world, writes) },
  ] as const;
  return found.find(({ keys }) => keys.length > 0);
}

/** The budgets that have just refused an eviction, and one that the user has changed by itself. */
function blockingBudgets({ world, marks, nowUs }: Moment, writes: readonly WireChange[]): string[] {
  const budgets = candidatesOf('budget', world);
  if (budgets.length === 0) return [];
  const refused = marks.between(nowUs - REFUSAL_US, nowUs).filter(({ params }) => params['code'] === 429);
  const pods = refused.flatMap(
    ({ about }) => world.object(about) ?? (writes.findLast(({ key }) => key === about)?.after as ObjectRecord) ?? [],
  );
  const isEdited = (key: string): boolean => writes.length > 0 && writes.every((write) => write.key === key);
  return budgets.filter((key) => isEdited(key) || pods.some((pod) => selects(world.object(key), pod)));
}

/** The objects that a write has given a new selector, or for which it has made a pod match or stop matching. */
function changedSelections(write: WireChange, world: World): string[] {
  if (!/^(pods|services)\//.test(write.key)) return [];
  // Only the history has the record from before a change.
  const change = world.between(write.atUs - 1, write.atUs).find(({ key }) => key === write.key);
  const { before, after } = (change ?? {}) as Partial<Record<'before' | 'after', ObjectRecord | null>>;
  if (!before || !after) return [];
  return candidatesOf('selectors', world).filter((key) =>
    after.resource === 'pods'
      ? selects(world.object(key), before) !== selects(world.object(key), after)
      : key === write.key && JSON.stringify(selectorOf(before)) !== JSON.stringify(selectorOf(after)),
  );
}

/** The custom resources of the kinds that a pod asks for, or that the user has just written. */
function activeResources(world: World, writes: readonly WireChange[]): string[] {
  return definitionsOf(world).flatMap((definition) => {
    const keys = instancesOf(world, definition);
    const isWritten = writes.some(({ key }) => keys.includes(key));
    return isWritten || apiRequests(world).some((request) => definitionOf(request) === definition) ? keys : [];
  });
}
