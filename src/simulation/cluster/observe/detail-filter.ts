import type { DetailKeys } from '../../../protocol/records/fleet.ts';
import { controllerOf, type KubeObject } from '../../apimachinery/meta.ts';
import type { Packer } from './packer.ts';

/** Resources that are so numerous in a large cluster that full objects are sent only while the user inspects them. */
const NUMEROUS: ReadonlySet<string> = new Set(['pods', 'nodes', 'leases', 'endpointslices', 'events', 'csinodes']);
const NODE_LEASE = 'leases/kube-node-lease/';
const isNumerous = (key: string, resource = key.split('/')[0]): boolean =>
  NUMEROUS.has(resource) && (resource !== 'leases' || key.startsWith(NODE_LEASE));
/** The maximum number of pods to send for an inspected owner. */
const MAX_PODS_OF_OWNER = 200;
/** For Events about objects that aren't inspected: how many are sent with each frame, and how many the page keeps. */
const EVENTS_PER_FRAME = 40;
const KEPT_EVENTS = 400;

export interface ObjectAccess {
  /** Sends a full object to the page, or null to remove it there. */
  send(key: string, object: KubeObject | null): void;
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
  private readonly sent = new Set<string>();
  private sentEvents: string[] = [];
  private readonly queuedEvents = new Set<string>();
  private readonly packer: Packer;
  private readonly objects: ObjectAccess;

  constructor(packer: Packer, objects: ObjectAccess) {
    this.packer = packer;
    this.objects = objects;
  }

  /** Replaces the set of inspected keys. */
  look(keys: DetailKeys): void {
    this.keys = new Set(keys);
    this.machines = new Set(keys.filter((key) => key.startsWith('nodes/')).map((key) => key.slice('nodes/'.length)));
    const wanted = new Set([...this.sentEvents, ...keys.flatMap((key) => this.relatedKeys(key))]);
    for (const key of [...this.sent]) if (!wanted.has(key)) this.send(key, null);
    for (const key of wanted) {
      const object = this.sent.has(key) || !isNumerous(key) ? undefined : this.objects.find(key);
      if (object) this.send(key, object);
    }
  }

  /** Sends a written object if it's inspected or its resource isn't numerous. */
  onWrite(key: string, resource: string, object: KubeObject | null): void {
    if (!isNumerous(key, resource)) return this.objects.send(key, object);
    if (object === null) {
      this.queuedEvents.delete(key);
      if (this.sent.has(key)) this.send(key, null);
    } else if (this.sent.has(key) || this.isWanted(key, resource, object)) this.send(key, object);
    else if (resource === 'events') this.queueEvent(key);
  }

  /** Sends an object again, if the page has it. */
  resend(key: string): void {
    const object = this.sent.has(key) ? this.objects.find(key) : undefined;
    if (object) this.send(key, object);
  }

  /** Sends the latest Events. Call this before each frame. */
  sendEvents(): void {
    if (this.queuedEvents.size === 0) return;
    for (const key of [...this.queuedEvents].slice(-EVENTS_PER_FRAME)) {
      const event = this.objects.find(key);
      if (!event) continue;
      this.send(key, event);
      this.sentEvents.push(key);
    }
    this.queuedEvents.clear();
    for (const old of this.sentEvents.splice(0, Math.max(0, this.sentEvents.length - KEPT_EVENTS)))
      if (this.sent.has(old)) this.send(old, null);
  }

  private queueEvent(key: string): void {
    this.queuedEvents.add(key);
    if (this.queuedEvents.size > 2 * EVENTS_PER_FRAME)
      this.queuedEvents.delete(this.queuedEvents.values().next().value!);
  }

  private send(key: string, object: KubeObject | null): void {
    if (object === null) this.sent.delete(key);
    else this.sent.add(key);
    this.objects.send(key, object);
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
      this.sent.size < KEPT_EVENTS + MAX_PODS_OF_OWNER &&
      this.keys.has(`${owner.kind.toLowerCase()}s/${pod.metadata.namespace}/${owner.name}`)
    );
  }

  private isAboutWanted({ involvedObject: { kind = '', namespace, name } = {} }: KubeObject): boolean {
    const resource = `${(kind as string).toLowerCase()}s`;
    return this.keys.has(namespace ? `${resource}/${namespace}/${name}` : `${resource}/${name}`);
  }

  /** Returns an inspected key and the keys that are sent with it. An Event's name starts with its object's name. */
  private relatedKeys(key: string): string[] {
    const [resource, second, third] = key.split('/');
    const [namespace, name] = third === undefined ? ['default', second] : [second, third];
    const found = [key, ...this.objects.below(`events/${namespace}/${name}.`)];
    if (resource === 'nodes')
      return [...found, `${NODE_LEASE}${name}`, ...this.packer.podsOn(name).map((pod) => `pods/${pod}`)];
    if (resource === 'services') return [...found, ...this.objects.below(`endpointslices/${namespace}/${name}-`)];
    if (resource === 'pods') {
      const node: string | undefined = this.objects.find(key)?.spec?.nodeName;
      return node ? [...found, `nodes/${node}`] : found;
    }
    return [...found, ...this.packer.podsOf(namespace, name, MAX_PODS_OF_OWNER).map((pod) => `pods/${pod}`)];
  }
}
