import { controlPlaneMachines, type NodeSpec, type Topology } from '../../../protocol/scenarios/topology.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { type HostLocal, hostLocalOf } from '../../components/cni/host-local.ts';
import { RestoredRuntime } from '../../components/containerd/restored.ts';
import { CidrSet, networkStart } from '../../components/kube-controller-manager/node-ipam/cidr-set.ts';
import { TTL_ANNOTATION, ttlSecondsOf } from '../../components/kube-controller-manager/ttl/controller.ts';
import { hollowProviderId, machineStatus, nodeLabels } from '../../components/kubelet/node/node-object.ts';
import { cloudLabels } from '../../contracts/cloud-labels.ts';
import type { Engine, Machine } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import { type Assembly, type Host, NODE_MASK_SIZE } from '../assembly/assembly.ts';
import { capacityOf, clusterCidrOf, usesRoutes } from '../assembly/node-programs.ts';
import { regionLabel, zoneLabel } from '../assembly/zone-labels.ts';
import type { Backup } from './backup.ts';
import type { Patterns } from './patterns.ts';

/** The maximum number of node shapes to rehearse. Nodes of any further shape are copied from the first. */
const MAX_SHAPES = 50;

/** A restored node: its object, and the parts of its machine that restoring pods needs. */
export interface RunningNode {
  readonly name: string;
  readonly object: KubeObject;
  readonly hostIPs: readonly { readonly ip: string }[];
  readonly machine: Machine;
  readonly runtime: RestoredRuntime;
  readonly addresses: HostLocal;
  readonly podCidr: string;
}

/** A node's shape is the part of its object that isn't a name or a number: its label keys and taints. */
const shapeOf = ({ labels, taints }: NodeSpec): string =>
  JSON.stringify([Object.keys(labels ?? {}).sort((a, b) => (a < b ? -1 : 1)), taints ?? []]);

/** Returns one node of each shape. */
export function examplesOf(nodes: readonly NodeSpec[]): NodeSpec[] {
  const examples = new Map<string, NodeSpec>();
  for (const node of nodes)
    if (examples.size < MAX_SHAPES && !examples.has(shapeOf(node))) examples.set(shapeOf(node), node);
  return [...examples.values()];
}

/** Restores nodes one at a time, both in etcd and on their machines. */
export class RunningNodes {
  private readonly networks: CidrSet;
  private readonly examples = new Map<string, ReturnType<Patterns['node']>>();
  private readonly ttl: string;
  private readonly engine: Engine;
  private readonly assembly: Assembly;
  private readonly topology: Topology;
  private readonly backup: Backup;
  private readonly patterns: Patterns;

  constructor(engine: Engine, assembly: Assembly, topology: Topology, backup: Backup, patterns: Patterns) {
    this.engine = engine;
    this.assembly = assembly;
    this.topology = topology;
    this.backup = backup;
    this.patterns = patterns;
    this.networks = new CidrSet(clusterCidrOf(topology), NODE_MASK_SIZE);
    this.ttl = String(
      ttlSecondsOf(
        topology.nodes.length + (topology.controlPlane.node ? controlPlaneMachines(topology.controlPlane).length : 0),
      ),
    );
    for (const example of examplesOf(topology.nodes)) this.examples.set(shapeOf(example), patterns.node(example));
  }

  /**
   * Registers a control plane node, which may already have a pod CIDR. Returns its object, adjusted to this cluster's
   * size.
   */
  occupy(node: KubeObject): KubeObject {
    const { metadata, spec } = node;
    const podCidr: string = spec.podCIDR ?? this.networks.allocate(this.startFor(metadata.name!));
    this.networks.occupy(podCidr);
    this.runtimeOf(this.assembly.hosts.get(metadata.name!)!, podCidr);
    this.addRoute(metadata, podCidr);
    return { ...node, metadata: { ...metadata, annotations: { ...metadata.annotations, [TTL_ANNOTATION]: this.ttl } } };
  }

  add(spec: NodeSpec): RunningNode {
    const host = this.assembly.hosts.get(spec.name)!;
    const podCidr = this.networks.allocate(this.startFor(spec.name)) ?? '';
    const pattern = this.examples.get(shapeOf(spec)) ?? this.examples.values().next().value!;
    const object = this.node(spec, podCidr, pattern.node);
    this.backup.put(`/registry/minions/${spec.name}`, object);
    this.addRoute(object.metadata, podCidr);
    const lease = this.copyFor(pattern.lease, object);
    this.backup.put(`/registry/leases/kube-node-lease/${spec.name}`, {
      ...lease,
      spec: { ...lease.spec, holderIdentity: spec.name },
    });
    if (pattern.csi)
      this.backup.put(`/registry/csinodes/${spec.name}`, withNodeId(this.copyFor(pattern.csi, object), spec.name));
    return {
      name: spec.name,
      object,
      podCidr,
      machine: host.machine,
      hostIPs: [{ ip: hostAddress(spec.name) }],
      addresses: hostLocalOf(host.machine),
      runtime: this.runtimeOf(host, podCidr),
    };
  }

  /** Adds the cloud route to a node, if the cluster uses routes. */
  private addRoute({ name = '', uid = '' }: KubeObject['metadata'], destinationCidr: string): void {
    if (usesRoutes(this.topology))
      this.assembly.provider!.routes.restore({ name: uid, destinationCidr, targetNode: name });
  }

  /**
   * Returns the index of a node's preferred pod CIDR. Hollow nodes have none, because theirs are assigned in sequence.
   */
  private startFor(name: string): number | undefined {
    return this.topology.hollow ? undefined : networkStart(this.engine.naming, hostAddress(name));
  }

  private node(spec: NodeSpec, podCIDR: string, pattern: KubeObject): KubeObject {
    const options = {
      nodeName: spec.name,
      zone: zoneLabel(this.topology, spec.zone),
      region: regionLabel(this.topology),
      labels: spec.labels,
      capacity: capacityOf(spec),
      hollow: this.topology.hollow,
    };
    const facts = { options, hostIp: hostAddress(spec.name), boots: 1, release: this.engine.release };
    const { metadata, status } = pattern;
    const instance = this.assembly.provider?.instance(spec.name);
    return {
      ...pattern,
      metadata: {
        ...metadata,
        name: spec.name,
        uid: this.backup.uid(`nodes//${spec.name}`),
        labels: { ...nodeLabels(facts), ...(instance ? cloudLabels(instance) : {}) },
        annotations: { ...metadata.annotations, [TTL_ANNOTATION]: this.ttl },
      },
      spec: {
        ...pattern.spec,
        ...(instance ? { providerID: instance.providerId } : {}),
        ...(this.topology.hollow ? { providerID: hollowProviderId(spec.name) } : { podCIDR, podCIDRs: [podCIDR] }),
      },
      status: { ...status, ...machineStatus(facts, status.nodeInfo.containerRuntimeVersion) },
    };
  }

  /** Copies another node's Lease or CSINode for this node, replacing its name, UID and owner. */
  private copyFor(pattern: KubeObject, { metadata: { name, uid } }: KubeObject): KubeObject {
    const { ownerReferences, ...metadata } = pattern.metadata;
    const owners = ownerReferences && {
      ownerReferences: ownerReferences.map((owner) => ({ ...owner, name: name!, uid: uid! })),
    };
    return {
      ...pattern,
      metadata: { ...metadata, name, uid: this.backup.uid(`${pattern.kind}/${metadata.namespace}/${name}`), ...owners },
    };
  }

  private runtimeOf({ machine }: Host, podCidr: string): RestoredRuntime {
    return new RestoredRuntime(
      this.engine,
      machine,
      (about) => this.engine.naming.next(`${machine.name}/containerd/ids`, about),
      podCidr,
      this.patterns.agoUs,
    );
  }
}

/** Returns a CSINode whose drivers have this node ID. */
function withNodeId(csiNode: KubeObject, nodeID: string): KubeObject {
  const drivers = (csiNode.spec.drivers ?? []).map((driver: object) => ({ ...driver, nodeID }));
  return { ...csiNode, spec: { ...csiNode.spec, drivers } };
}
