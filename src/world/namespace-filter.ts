import { createStore } from 'zustand/vanilla';
import type { BucketIndex } from './bucket-index.ts';
import { splitObjectKey } from '../read-cluster/objects.ts';

const WORKLOADS = ['deployments', 'statefulsets', 'daemonsets', 'cronjobs', 'jobs', 'pods'];
/** The users of every namespace can enter through these. */
const ENTRANCE = /^(ingress-nginx|nginx-gateway)\//;

const isOwn = (namespace: string): boolean => !namespace.startsWith('kube-');

/** Limits the views and the guide to one namespace. It changes nothing in the cluster, and kubectl ignores it. */
export class NamespaceFilter {
  /** The namespace, or '' for all of them. */
  readonly state = createStore<string>()(() => '');
  /** What the filter starts with, and returns to. In a class's shared cluster, it's the student's namespace. */
  home = '';
  private readonly byResource: Pick<BucketIndex<unknown>, 'keys'>;
  private known: { readonly lists: readonly unknown[]; readonly twins: ReadonlySet<string> } | undefined;

  constructor(byResource: NamespaceFilter['byResource']) {
    this.byResource = byResource;
  }

  get namespace(): string {
    return this.state.getState();
  }

  readonly set = (namespace: string): void => this.state.setState(namespace, true);

  /** Whether an object key passes. Cluster-scoped objects and actor IDs always do. */
  readonly shows = (key: string): boolean =>
    this.namespace === '' || [this.namespace, ''].includes(splitObjectKey(key).namespace);

  /** Whether the users of a Service, given as `namespace/name`, pass. */
  readonly showsUsers = ({ service }: { readonly service: string }): boolean =>
    this.shows(`services/${service}`) || ENTRANCE.test(service);

  /** The names that workloads in more than one of the user's namespaces have, whatever the filter. */
  get twins(): ReadonlySet<string> {
    const lists = WORKLOADS.map((resource) => this.byResource.keys(resource));
    if (this.known?.lists.every((list, index) => list === lists[index])) return this.known.twins;
    const all = lists.flat().map(splitObjectKey);
    const own = all.filter(({ namespace }) => isOwn(namespace));
    const last = new Map(own.map(({ name, namespace }) => [name, namespace]));
    const twins = new Set(own.filter(({ name, namespace }) => last.get(name) !== namespace).map(({ name }) => name));
    this.known = { lists, twins };
    return twins;
  }

  /** A workload's name, as `namespace/name` if another one in sight has the same, or if the filter hides it. */
  labelOf(namespace: string, name: string): string {
    const isClear = this.namespace === '' ? !this.twins.has(name) : namespace === this.namespace;
    return isClear || !isOwn(namespace) ? name : `${namespace}/${name}`;
  }

  /** The namespaces to choose from, by name. The chosen one is there even at a time when it didn't exist. */
  get choices(): readonly string[] {
    const names = this.byResource.keys('namespaces').map((key) => splitObjectKey(key).name);
    return [...new Set([...names.filter(isOwn), this.namespace])].filter(Boolean).sort();
  }
}
