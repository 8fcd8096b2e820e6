import type { Look } from '../../../protocol/fleet.ts';
import { controllerOf, type KubeObject } from '../../apimachinery/meta.ts';
import type { Packer } from './packer.ts';

/** Resources of which a fleet has so many that they are told whole only when somebody looks at them. */
const HEAVY: ReadonlySet<string> = new Set(['pods', 'nodes', 'leases', 'endpointslices', 'events', 'csinodes']);
const NODE_LEASE = 'leases/kube-node-lease/';
/** Of the pods of an owner that is looked at, so many are told. */
const MOST_OF_OWNER = 200;
/** Events about anything: so many are told between two frames, and so many are kept. */
const MOST_NEWS = 40;
const KEPT_NEWS = 400;

export interface Whole {
  /** Hands over a whole record, or null when the viewer is to forget it. */
  tell(key: string, object: KubeObject | null): void;
  /** The object of a key as it is now. */
  find(key: string): KubeObject | undefined;
  /** Keys of the objects whose keys begin so. */
  below(prefix: string): readonly string[];
}

/** Decides which objects of a fleet are told whole: all that are few, and of the many those that somebody looks at. */
export class DetailFilter {
  /** Names of the nodes that are looked at: their daemons are told too. */
  machines: ReadonlySet<string> = new Set();
  private keys: ReadonlySet<string> = new Set();
  /** What the viewer has of the many. */
  private readonly told = new Set<string>();
  private news: string[] = [];
  private readonly fresh = new Set<string>();
  private readonly packer: Packer;
  private readonly whole: Whole;

  constructor(packer: Packer, whole: Whole) {
    this.packer = packer;
    this.whole = whole;
  }

  /** From now on these are looked at, and nothing else. */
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

  /** A write: tells it when it is of the few or looked at. */
  onWrite(key: string, resource: string, object: KubeObject | null): void {
    if (!HEAVY.has(resource) || (resource === 'leases' && !key.startsWith(NODE_LEASE)))
      return this.whole.tell(key, object);
    if (object === null) {
      this.fresh.delete(key);
      if (this.told.has(key)) this.tell(key, null);
    } else if (this.told.has(key) || this.isWanted(key, resource, object)) this.tell(key, object);
    else if (resource === 'events') this.keepNews(key);
  }

  /** Tells an object that the viewer has once more. */
  retell(key: string): void {
    const object = this.told.has(key) ? this.whole.find(key) : undefined;
    if (object) this.tell(key, object);
  }

  /** Before a frame: the newest events go with it. */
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

  /** A pod whose owner is looked at, while there are not too many. */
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

  /** Keys of what is told with a key that is looked at. Events are named after what they are about. */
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
