import type { Look } from '../../../protocol/fleet.ts';
import { controllerOf, type KubeObject } from '../../apimachinery/meta.ts';
import type { Packer } from './packer.ts';

/** Resources that are so numerous in a large cluster that full objects are sent only while the user inspects them. */
const HEAVY: ReadonlySet<string> = new Set(['pods', 'nodes', 'leases', 'endpointslices', 'events', 'csinodes']);
const NODE_LEASE = 'leases/kube-node-lease/';
/** The maximum number of pods to send for an inspected owner. */
const MOST_OF_OWNER = 200;
/** For Events about objects that aren't inspected: how many are sent with each frame, and how many the page keeps. */
const MOST_NEWS = 40;
const KEPT_NEWS = 400;

export interface Whole {
  /** Sends a full object to the page, or null to remove it there. */
  tell(key: string, object: KubeObject | null): void;
  /** Returns the current object with this key. */
  find(key: string): KubeObject | undefined;
  /** Returns the keys that start with a prefix. */
  below(prefix: string): readonly string[];
}

/**
 * Decides which objects of a large cluster are sent in full: those of the numerous resources only while the user
 * inspects them, and all others always.
 */
export class DetailFilter {
  /** The names of the inspected nodes. Their processes are sent too. */
  machines: ReadonlySet<string> = new Set();
  private keys: ReadonlySet<string> = new Set();
  /** The keys of the objects of numerous resources that the page has. */
  private readonly told = new Set<string>();
  private news: string[] = [];
  private readonly fresh = new Set<string>();
  private readonly packer: Packer;
  private readonly whole: Whole;

  constructor(packer: Packer, whole: Whole) {
    this.packer = packer;
    this.whole = whole;
  }

  /** Replaces the set of inspected keys. */
  look(keys: Look): void {
    this.keys = new Set(keys);
    this.machines = new Set(keys.filter((key) => key.startsWith('nodes/')).map((key) => key.slice('nodes/'.length)));
    const wanted = new Set([...this.news, ...keys.flatMap((key) => this.around(key))]);
    for (const key of [...this.told]) if (!wanted.has(key)) this.tell(key, null);
    for (const key of wanted) {
      const object = this.told.has(key) ? undefined : this.whole.find(key);
      if (object) this.tell(key, object);
    }
  }

  /** Sends a written object if it's inspected or its resource isn't numerous. */
  onWrite(key: string, resource: string, object: KubeObject | null): void {
    if (!HEAVY.has(resource) || (resource === 'leases' && !key.startsWith(NODE_LEASE)))
      return this.whole.tell(key, object);
    if (object === null) {
      this.fresh.delete(key);
      if (this.told.has(key)) this.tell(key, null);
    } else if (this.told.has(key) || this.isWanted(key, resource, object)) this.tell(key, object);
    else if (resource === 'events') this.keepNews(key);
  }

  /** Sends an object again, if the page has it. */
  retell(key: string): void {
    const object = this.told.has(key) ? this.whole.find(key) : undefined;
    if (object) this.tell(key, object);
  }

  /** Sends the latest Events. Call this before each frame. */
  tellNews(): void {
    if (this.fresh.size === 0) return;
    for (const key of [...this.fresh].slice(-MOST_NEWS)) {
      const event = this.whole.find(key);
      if (!event) continue;
      this.tell(key, event);
      this.news.push(key);
    }
    this.fresh.clear();
    for (const old of this.news.splice(0, Math.max(0, this.news.length - KEPT_NEWS)))
      if (this.told.has(old)) this.tell(old, null);
  }

  private keepNews(key: string): void {
    this.fresh.add(key);
    if (this.fresh.size > 2 * MOST_NEWS) this.fresh.delete(this.fresh.values().next().value!);
  }

  private tell(key: string, object: KubeObject | null): void {
    if (object === null) this.told.delete(key);
    else this.told.add(key);
    this.whole.tell(key, object);
  }

  private isWanted(key: string, resource: string, object: KubeObject): boolean {
    const { namespace = '', name = '' } = object.metadata;
    if (this.keys.has(key)) return true;
    switch (resource) {
      case 'pods':
        return this.machines.has(object.spec?.nodeName ?? '') || this.hasOwner(object);
      case 'leases':
        return this.machines.has(name);
      case 'endpointslices':
        return this.keys.has(`services/${namespace}/${object.metadata.labels?.['kubernetes.io/service-name'] ?? ''}`);
      case 'events':
        return this.isAboutWanted(object);
      default:
        return false;
    }
  }

  /** Whether the pod's owner is inspected and there is room for another pod. */
  private hasOwner(pod: KubeObject): boolean {
    const owner = controllerOf(pod);
    return (
      owner !== undefined &&
      this.told.size < KEPT_NEWS + MOST_OF_OWNER &&
      this.keys.has(`${owner.kind.toLowerCase()}s/${pod.metadata.namespace}/${owner.name}`)
    );
  }

  private isAboutWanted({ involvedObject: { kind = '', namespace, name } = {} }: KubeObject): boolean {
    const resource = `${(kind as string).toLowerCase()}s`;
    return this.keys.has(namespace ? `${resource}/${namespace}/${name}` : `${resource}/${name}`);
  }

  /** Returns an inspected key and the keys that are sent with it. An Event's name starts with its object's name. */
  private around(key: string): string[] {
    const [resource, second, third] = key.split('/');
    const [namespace, name] = third === undefined ? ['default', second] : [second, third];
    const found = [key, ...this.whole.below(`events/${namespace}/${name}.`)];
    if (resource === 'nodes')
      return [...found, `${NODE_LEASE}${name}`, ...this.packer.podsOn(name).map((pod) => `pods/${pod}`)];
    if (resource === 'services') return [...found, ...this.whole.below(`endpointslices/${namespace}/${name}-`)];
    if (resource === 'pods') {
      const node: string | undefined = this.whole.find(key)?.spec?.nodeName;
      return node ? [...found, `nodes/${node}`] : found;
    }
    return [...found, ...this.packer.podsOf(namespace, name, MOST_OF_OWNER).map((pod) => `pods/${pod}`)];
  }
}
