import { groupBy } from '../../../protocol/collections.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { isSelectorError, parseSelector } from '../../../simulation/apimachinery/label-selector-parser.ts';
import { type Relation, relationsAmong, type RelationKind } from './relations.ts';

/** The graph's filters. Empty `kinds` means all but the quiet ones, and empty `namespaces` all but the system ones. */
export interface Filters {
  /** Whether to show only the user's objects and those derived from them. The other filters are for the full view. */
  readonly own: boolean;
  readonly namespaces: readonly string[];
  readonly kinds: readonly string[];
  readonly relations: readonly RelationKind[];
  /** A label selector as typed. */
  readonly labels: string;
  /** Part of a name. */
  readonly name: string;
  /** Shows only the objects that are connected to the one with this key. '' shows all. */
  readonly around: string;
}

/** A box for one object, or for many objects of the same kind and owner. */
export interface Box {
  readonly id: string;
  readonly resource: string;
  readonly name: string;
  readonly namespace: string;
  readonly keys: readonly string[];
}

export interface ExploreGraph {
  readonly boxes: readonly Box[];
  readonly relations: readonly Relation[];
  /** The resources in the selected namespaces with their counts, for the filter. */
  readonly kinds: readonly { readonly resource: string; readonly count: number }[];
  readonly namespaces: readonly string[];
  /** The number of boxes that were left out because of `MOST_BOXES`. */
  readonly left: number;
}

/** Numerous, low-level resources, which are hidden unless the user selects them. */
const QUIET = new Set([
  'events',
  'leases',
  'endpoints',
  'endpointslices',
  'controllerrevisions',
  'clusterroles',
  'clusterrolebindings',
  'roles',
  'rolebindings',
  'serviceaccounts',
  'priorityclasses',
  'namespaces',
  'flowschemas',
  'prioritylevelconfigurations',
  'csinodes',
]);
const SYSTEM = /^kube-/;
/** A cluster creates its built-in objects within this time. */
const SET_UP_MS = 3_000;
/** Objects that are created automatically in every cluster or namespace. */
const GIVEN = /^(nodes|csinodes)\/|^services\/default\/kubernetes$|^configmaps\/[^/]*\/kube-root-ca\.crt$/;
/** More siblings than this become one box. */
const MANY = 8;
/** A graph with more boxes would be unreadable. */
const MOST_BOXES = 300;

export const isQuiet = (resource: string): boolean => QUIET.has(resource);

/** The filtered graph, in a stable order. Null if the label selector is invalid. */
export function exploreGraph(objects: ReadonlyMap<string, ObjectRecord>, filters: Filters): ExploreGraph | null {
  const selector = parseSelector(filters.labels);
  if (isSelectorError(selector)) return null;
  const keys = [...objects.keys()].sort(byCode);
  const namespaces = [...new Set(keys.map((key) => splitObjectKey(key).namespace))]
    .filter((name) => name !== '')
    .sort(byCode);
  const wanted =
    filters.namespaces.length > 0
      ? new Set(filters.namespaces)
      : new Set(namespaces.filter((name) => !SYSTEM.test(name)));
  const inNamespace = keys.filter(
    (key) => wanted.has(splitObjectKey(key).namespace) || splitObjectKey(key).namespace === '',
  );
  const kinds = countKinds(inNamespace);
  const kind = new Set(
    filters.kinds.length > 0
      ? filters.kinds
      : kinds.map(({ resource }) => resource).filter((resource) => !QUIET.has(resource)),
  );
  const sinceMs = madeMs(objects.get('namespaces/default')) + SET_UP_MS;
  const needle = filters.name.trim().toLowerCase();
  let shown = inNamespace.filter((key) => {
    const { resource, name } = splitObjectKey(key);
    return (
      kind.has(resource) &&
      (!filters.own || isOwn(key, objects.get(key)!, sinceMs)) &&
      (needle === '' || name.includes(needle)) &&
      selector.matches(objects.get(key)!.object.metadata.labels) &&
      name !== 'kube-root-ca.crt'
    );
  });
  let relations = relationsAmong(shown, objects).filter((relation) => filters.relations.includes(relation.kind));
  if (filters.around !== '' && objects.has(filters.around)) {
    const near = connected(filters.around, relations);
    shown = shown.filter((key) => near.has(key));
    relations = relations.filter(({ from, to }) => near.has(from) && near.has(to));
  }
  return { ...condense(shown, relations), kinds, namespaces };
}

const madeMs = (record: ObjectRecord | undefined): number =>
  Date.parse(String(record?.object.metadata.creationTimestamp)) || 0;

/** Whether the user created an object: it is namespaced or newer than the cluster's setup, and isn't automatic. */
const isOwn = (key: string, record: ObjectRecord, sinceMs: number): boolean =>
  !GIVEN.test(key) && (record.object.metadata.namespace !== undefined || madeMs(record) >= sinceMs);

const byCode = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

function countKinds(keys: readonly string[]): { resource: string; count: number }[] {
  const kinds = [...groupBy(keys, (key) => splitObjectKey(key).resource)].sort(([a], [b]) => byCode(a, b));
  return kinds.map(([resource, { length }]) => ({ resource, count: length }));
}

/** The objects reachable from `start`. The search stops at shared ones such as nodes, which would link all pods. */
function connected(start: string, relations: readonly Relation[]): ReadonlySet<string> {
  const neighbours = new Map<string, string[]>();
  for (const { from, to } of relations) {
    neighbours.set(from, [...(neighbours.get(from) ?? []), to]);
    neighbours.set(to, [...(neighbours.get(to) ?? []), from]);
  }
  const near = new Set([start]);
  const queue = [start];
  for (let key = queue.pop(); key !== undefined; key = queue.pop()) {
    if (key !== start && SHARED.has(splitObjectKey(key).resource)) continue;
    for (const next of neighbours.get(key) ?? []) {
      if (near.has(next)) continue;
      near.add(next);
      queue.push(next);
    }
  }
  return near;
}

const SHARED = new Set([
  'nodes',
  'storageclasses',
  'serviceaccounts',
  'priorityclasses',
  'ingressclasses',
  'gatewayclasses',
  'clusterroles',
]);

/** Merges many siblings of the same owner and kind into one box, and redirects their relations to it. */
function condense(
  keys: readonly string[],
  relations: readonly Relation[],
): Pick<ExploreGraph, 'boxes' | 'relations' | 'left'> {
  const owner = new Map(relations.filter(({ kind }) => kind === 'owner').map(({ from, to }) => [to, from]));
  const families = groupBy(keys, (key) => (owner.has(key) ? `${owner.get(key)}>${splitObjectKey(key).resource}` : key));
  const boxes: Box[] = [];
  const boxOf = new Map<string, string>();
  let left = 0;
  for (const [family, members] of families) {
    for (const group of members.length > MANY ? [members] : members.map((key) => [key])) {
      if (boxes.length >= MOST_BOXES) {
        left++;
        continue;
      }
      const { resource, namespace, name } = splitObjectKey(group[0]!);
      const id = group.length > 1 ? family : group[0]!;
      boxes.push({
        id,
        resource,
        namespace,
        name: group.length > 1 ? `${splitObjectKey(owner.get(group[0]!)!).name}-…` : name,
        keys: group,
      });
      for (const key of group) boxOf.set(key, id);
    }
  }
  const between = new Map<string, Relation>();
  for (const { kind, from, to } of relations) {
    const [a, b] = [boxOf.get(from), boxOf.get(to)];
    if (a !== undefined && b !== undefined && a !== b) between.set(`${kind} ${a} ${b}`, { kind, from: a, to: b });
  }
  return { boxes, relations: [...between.values()], left };
}
