import type { ObjectRecord, Tables } from '../../../../protocol/index.ts';
import { isReady, isTerminating, nameIn } from '../../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../../read-cluster/pods.ts';
import { isSelectorError, parseSelector } from '../../../../simulation/apimachinery/label-selector-parser.ts';
import type { Query } from '../schema.ts';

const SHORT_NAMES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cj: 'cronjobs',
    cm: 'configmaps',
    deploy: 'deployments',
    ds: 'daemonsets',
    ep: 'endpoints',
    hpa: 'horizontalpodautoscalers',
    ing: 'ingresses',
    netpol: 'networkpolicies',
    no: 'nodes',
    ns: 'namespaces',
    pdb: 'poddisruptionbudgets',
    po: 'pods',
    pv: 'persistentvolumes',
    pvc: 'persistentvolumeclaims',
    quota: 'resourcequotas',
    rs: 'replicasets',
    sa: 'serviceaccounts',
    sc: 'storageclasses',
    sts: 'statefulsets',
    svc: 'services',
  }),
);

/** The resource for a kind as kubectl accepts it: `deploy`, `Deployment` and `deployments` are all `deployments`. */
export function resourceOf(kind: string): string {
  const name = kind.toLowerCase();
  if (SHORT_NAMES.has(name)) return SHORT_NAMES.get(name)!;
  if (name.endsWith('ss')) return `${name}es`;
  return name.endsWith('s') ? name : `${name.replace(/([^aeiou])y$/, '$1ie')}s`;
}

/** The key of the object that a reference such as `pod/web` names, if the object exists. */
export function keyOf(tables: Tables, reference: string): string | undefined {
  const [record] = findObjects(tables, reference);
  const { namespace, name } = record?.object.metadata ?? {};
  return record && [record.resource, namespace, name].filter(Boolean).join('/');
}

/**
 * The objects that `KIND`, `KIND/NAME` or `KIND/PREFIX*` names, oldest first. The namespace `*` means all of them, and
 * objects without a namespace always match.
 */
export function findObjects({ objects }: Tables, reference: string, namespace = 'default'): ObjectRecord[] {
  const [kind = '', name = '*'] = reference.split('/');
  const resource = resourceOf(kind);
  const exact = objects.get(`${resource}/${namespace}/${name}`) ?? objects.get(`${resource}/${name}`);
  if (exact) return [exact];
  const found: ObjectRecord[] = [];
  // A custom resource has its group after a dot.
  const custom = `${resource}.`;
  for (const record of objects.values()) {
    if (record.resource !== resource && !record.resource.startsWith(custom)) continue;
    const { metadata } = record.object;
    if (namespace !== '*' && (metadata.namespace ?? namespace) !== namespace) continue;
    if (matchesName(name, metadata.name ?? '')) found.push(record);
  }
  return found.sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
}

const orderOf = ({ object: { metadata } }: ObjectRecord): string => `${metadata.creationTimestamp} ${metadata.name}`;

/** A pattern that ends in `*` matches by prefix. */
export const matchesName = (pattern: string, name: string): boolean =>
  pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;

/** Whether an object's key, such as `pods/default/web-1`, matches a reference such as `pod/web-*`. */
export function keyMatches(reference: string, key: string): boolean {
  const [kind = '', name = '*'] = reference.split('/');
  return key.startsWith(`${resourceOf(kind)}/`) && matchesName(name, nameIn(key));
}

/** The objects that pass a query's `selector`, `node`, `ready` and `status`. */
export function selectObjects(tables: Tables, query: Query): ObjectRecord[] {
  const { get = '', namespace, node, ready, status } = query;
  const selector = parseSelector(query.selector ?? '');
  if (isSelectorError(selector)) return [];
  return findObjects(tables, get, namespace).filter(
    (record) =>
      selector.matches(record.object.metadata.labels ?? {}) &&
      (node === undefined || matchesName(node, nodeNameOf(record))) &&
      (ready === undefined || ready === (isReady(record) && !isTerminating(record))) &&
      (status === undefined || status.split('|').includes(statusOf(record))),
  );
}

const statusOf = ({ pod, node, cells }: ObjectRecord): string =>
  pod?.status ?? node?.status ?? String(cells['Status'] ?? '');
