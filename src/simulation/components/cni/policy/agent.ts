import type { NetworkPolicy } from 'kubernetes-types/networking/v1.d.ts';
import type { PodReach } from '../../../../protocol/insides/cni.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { type Client, resources, SharedInformerFactory } from '../../../client-go/index.ts';
import { type Actor, Future, type Machine, type Process } from '../../../engine/index.ts';
import { kernelOf } from '../../../linux/index.ts';
import type { LabelsOf, PolicyFilter } from './filter.ts';
import { policyFilterModule } from './lazy.ts';
import { type PodBook, podBookOf } from './pod-book.ts';

const agents = new WeakMap<Machine, PolicyAgent>();

/** The agent that enforces NetworkPolicies on a node, if any. */
export const policyAgentOn = (machine: Machine): PolicyAgent | undefined => agents.get(machine);

/**
 * Enforces policies for as long as the client's actor runs, unless the node has an agent already. Differs: a node stops
 * enforcing NetworkPolicies as soon as its calico-node container exits. Calico leaves its last rules in place.
 */
export function* enforceWhileRunning(cni: Actor, client: Client): Process<void> {
  const { engine, machine } = cni;
  if (agents.has(machine)) return;
  const { netfilter } = kernelOf(engine, machine);
  try {
    yield* new PolicyAgent(cni, client).run();
    yield* new Future<void>().wait();
  } finally {
    agents.delete(machine);
    netfilter.guard = undefined;
    cni.touch();
  }
}

/**
 * Enforces NetworkPolicies on one node, like Calico's Felix or the Cilium agent. It watches policies and installs a
 * filter on the pods' interfaces. Egress is checked on the source pod's node after Service resolution, and ingress on
 * the destination pod's node. Replies are always allowed. Source:
 * https://kubernetes.io/docs/concepts/services-networking/network-policies/ Differs: a new NetworkPolicy doesn't close
 * existing connections. No policy blocks traffic between the API servers and CoreDNS.
 */
export class PolicyAgent {
  private readonly known = new Map<string, Typed<NetworkPolicy>>();
  private filter: PolicyFilter | undefined;
  private isFollowing = false;
  private readonly self: Actor;
  /** Maps IP addresses to pods across the cluster. */
  private readonly book: PodBook;
  private readonly client: Client;

  /** `self` is the node's CNI plugin, which reports what the agent does. */
  constructor(self: Actor, client: Client) {
    this.self = self;
    this.client = client;
    this.book = podBookOf(self.engine);
  }

  /** Records the IP address assigned to the local pod `namespace/name`. */
  bind(ip: string, pod: string): void {
    this.book.bind(ip, pod);
  }

  get policies(): number {
    return this.known.size;
  }

  /** Returns the allowed ingress and egress of the pod `pods/namespace/name`, or undefined if it isn't on this node. */
  reachOf(topic: string): PodReach | undefined {
    return this.filter?.reachOf(topic);
  }

  /**
   * Watches policies. Namespaces and local pods are watched only once a policy exists, since they aren't needed before.
   */
  *run(): Process<void> {
    const { self } = this;
    agents.set(self.machine, this);
    self.touch();
    const informers = new SharedInformerFactory(this.client);
    const set = (policy: Typed<NetworkPolicy>): void => {
      this.known.set(objectKey(policy), policy);
      this.filter?.enforcer.set(policy);
      if (!this.isFollowing) this.follow(informers);
      self.touch();
    };
    informers.informer(resources.networkPolicies).addHandler({
      onWrite: set,
      onDelete: (policy) => {
        this.known.delete(objectKey(policy));
        this.filter?.enforcer.remove(policy);
        self.touch();
      },
    });
    informers.start();
    yield* informers.waitForSync();
  }

  private follow(informers: SharedInformerFactory): void {
    const [{ book }, { name }] = [this, this.self.machine];
    this.isFollowing = true;
    const namespaces = informers.informer(resources.namespaces);
    const pods = informers.informer(resources.pods, { query: { fieldSelector: `spec.nodeName=${name}` } });
    pods.addHandler({
      onWrite: (pod) => book.put(pod),
      onDelete: (pod) => {
        book.remove(pod);
        this.filter?.enforcer.forget(objectKey(pod));
      },
    });
    informers.start();
    const labelsOf = (namespace = '') => namespaces.get('', namespace)?.metadata.labels ?? {};
    this.client.actor.spawn(this.install(informers, labelsOf), 0);
  }

  /** Installs the filter once the informers have synced. Until then, the previous filter stays in effect. */
  private *install(informers: SharedInformerFactory, labelsOf: LabelsOf): Process<void> {
    const { PolicyFilter } = yield* policyFilterModule.load();
    const filter = (this.filter = new PolicyFilter(this.self, this.self.machine.name, labelsOf));
    for (const policy of this.known.values()) filter.enforcer.set(policy);
    yield* informers.waitForSync();
    filter.install();
  }
}
