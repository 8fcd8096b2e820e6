import type { Namespace } from 'kubernetes-types/core/v1.d.ts';
import { objectKey, splitKey, type Typed } from '../../../apimachinery/meta.ts';
import { Client, resources, type SharedInformer, SharedInformerFactory } from '../../../client-go/index.ts';
import type { Actor, Process } from '../../../engine/index.ts';
import { type Kernel, kernelOf, type Passage } from '../../../linux/index.ts';
import { Enforcer } from './enforcer.ts';
import { type PodBook, podBookOf } from './pod-book.ts';
import { reachOf } from './reach.ts';
import { namesOf, Refusals } from './refusals.ts';
import type { Direction, Door, End } from './rules.ts';
import type { PodReach } from '../../../../protocol/insides/cni.ts';
import type { PacketRefusal } from '../../../../protocol/insides/packets.ts';

/** The placeholder for a pod that has no IP yet. An ipBlock that covers all addresses still matches it. */
const NOT_YET = '0.0.0.0';

/**
 * Enforces NetworkPolicies on one node, like Calico's Felix or the Cilium agent. It watches policies and installs a
 * filter on the pods' interfaces. Egress is checked on the source pod's node after Service resolution, and ingress on
 * the destination pod's node. Replies are always allowed. Source:
 * https://kubernetes.io/docs/concepts/services-networking/network-policies/ Differs: a new NetworkPolicy doesn't close
 * existing connections. No policy blocks traffic between the API servers and CoreDNS.
 */
export class PolicyAgent {
  private readonly enforcer = new Enforcer();
  private readonly refusals: Refusals;
  private readonly kernel: Kernel;
  private namespaces: SharedInformer<Typed<Namespace>> | undefined;
  private readonly self: Actor;
  private readonly nodeName: string;
  /** Maps IP addresses to pods across the cluster. */
  private readonly book: PodBook;
  private readonly server: () => Actor;

  constructor(self: Actor, nodeName: string, server: () => Actor) {
    this.self = self;
    this.nodeName = nodeName;
    this.server = server;
    this.book = podBookOf(self.engine);
    this.kernel = kernelOf(self.engine, self.machine);
    this.refusals = new Refusals(self);
  }

  /** Records the IP address assigned to the local pod `namespace/name`. */
  bind(ip: string, pod: string): void {
    this.book.bind(ip, pod);
  }

  get policies(): number {
    return this.enforcer.size;
  }

  /**
   * Watches policies. Namespaces and local pods are watched only once a policy exists, since they aren't needed before.
   */
  *run(): Process<void> {
    const { self, enforcer } = this;
    const client = new Client(self, this.server, {
      user: 'system:serviceaccount:kube-system:network-policy',
      userAgent: 'network-policy',
    });
    const informers = new SharedInformerFactory(client);
    const policies = informers.informer(resources.networkPolicies);
    const begin = (): void => void (this.namespaces ??= this.follow(informers));
    policies.addHandler({
      onAdd: (policy) => (enforcer.set(policy), begin(), self.touch()),
      onUpdate: (_old, policy) => (enforcer.set(policy), self.touch()),
      onDelete: (policy) => (enforcer.remove(policy), self.touch()),
    });
    informers.start();
    yield* informers.waitForSync();
  }

  private follow(informers: SharedInformerFactory): SharedInformer<Typed<Namespace>> {
    const { book } = this;
    const namespaces = informers.informer(resources.namespaces);
    const pods = informers.informer(resources.pods, { query: { fieldSelector: `spec.nodeName=${this.nodeName}` } });
    pods.addHandler({
      onAdd: (pod) => book.put(pod),
      onUpdate: (_old, pod) => book.put(pod),
      onDelete: (pod) => {
        book.remove(pod);
        this.enforcer.forget(`${pod.metadata.namespace}/${pod.metadata.name}`);
      },
    });
    informers.start();
    this.self.spawn(this.stand(informers), 0);
    return namespaces;
  }

  /** Installs the filter once the informers have synced. Until then, the previous filter stays in effect. */
  private *stand(informers: SharedInformerFactory): Process<void> {
    yield* informers.waitForSync();
    this.kernel.netfilter.guard = (passage, isFirst, why, allowed) => this.judge(passage, isFirst, why, allowed);
  }

  private judge(passage: Passage, isFirst: boolean, why?: PacketRefusal[], allowed?: PacketRefusal[]): boolean {
    const { source, ip } = passage;
    const node = this.kernel.host.address;
    // Traffic from a pod to itself, and between a pod and its node, is always allowed.
    if (source === ip || source === '' || source === node || ip === node) return true;
    const [from, to] = [this.endOf(source), this.endOf(ip)];
    const door: Door = { port: passage.port, protocol: passage.protocol === 'udp' ? 'UDP' : 'TCP', target: to.pod };
    const check = (direction: Direction, own: End, peer: End): boolean => {
      if (this.kernel.namespaces.at(own.ip) === undefined) return true;
      if (!this.passes(direction, own, peer, door, isFirst, why)) return false;
      const policies = allowed ? this.enforcer.allowing(direction, own, peer, door) : [];
      if (policies.length > 0) allowed!.push({ pod: objectKey(own.pod!), direction, policies: namesOf(policies) });
      return true;
    };
    return check('egress', from, to) && check('ingress', to, from);
  }

  private passes(
    direction: Direction,
    own: End,
    peer: End,
    door: Door,
    isFirst: boolean,
    why?: PacketRefusal[],
  ): boolean {
    const policies = this.enforcer.refusal(direction, own, peer, door);
    if (policies) why?.push({ pod: objectKey(own.pod!), direction, policies: namesOf(policies) });
    if (policies && isFirst) this.refusals.tell(direction, own, peer, door, policies);
    return policies === undefined;
  }

  private endOf(ip: string): End {
    const pod = this.book.at(ip);
    return { ip, pod, namespaceLabels: this.labelsOf(pod?.metadata.namespace) };
  }

  private labelsOf(namespace = ''): Readonly<Record<string, string>> {
    return this.namespaces?.get('', namespace)?.metadata.labels ?? {};
  }

  /** Returns the allowed ingress and egress of the pod `pods/namespace/name`, or undefined if it isn't on this node. */
  reachOf(topic: string): PodReach | undefined {
    const { namespace } = splitKey(topic.slice(topic.indexOf('/') + 1));
    const pod = this.book.get(topic.slice(topic.indexOf('/') + 1));
    if (!pod || pod.spec?.nodeName !== this.nodeName) return undefined;
    const own: End = { ip: pod.status?.podIP ?? NOT_YET, pod, namespaceLabels: this.labelsOf(namespace) };
    return reachOf(this.enforcer, own, this.others(own));
  }

  private *others(own: End): Generator<End> {
    for (const [ip, pod] of this.book.entries())
      if (pod !== own.pod) yield { ip, pod, namespaceLabels: this.labelsOf(pod.metadata.namespace) };
  }
}
