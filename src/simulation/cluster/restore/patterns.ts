import {
  controlPlaneMachines,
  type NodeSpec,
  type RunningWorkload,
  type Topology,
} from '../../../protocol/scenarios/topology.ts';
import { controllerOf, type KubeObject } from '../../apimachinery/meta.ts';
import { type PodRecord, storeOf } from '../../components/containerd/store.ts';
import { EtcdDisk, type MvccStore } from '../../components/etcd/index.ts';
import type { Machine } from '../../engine/index.ts';
import type { Assembly } from '../assembly/assembly.ts';
import { earlier } from './past.ts';
import { placeOf } from './rehearsal.ts';

/** A workload's objects from the rehearsal, where it ran with one pod. */
export interface Pattern {
  readonly workload: RunningWorkload;
  readonly deployment: KubeObject;
  readonly set: KubeObject;
  /** Undefined if the pod didn't become Ready. */
  readonly pod: KubeObject | undefined;
  /** The runtime's record of the pod on `machine`. */
  readonly record: PodRecord | undefined;
  readonly machine: Machine | undefined;
}

/** Reads the objects that a rehearsal created, with their timestamps moved into the past. */
export class Patterns {
  private readonly store: MvccStore;
  private readonly assembly: Assembly;
  readonly agoUs: number;
  private readonly topology: Topology;

  /** `agoUs` is how far the timestamps are moved. */
  constructor(assembly: Assembly, topology: Topology, agoUs: number) {
    this.assembly = assembly;
    this.topology = topology;
    this.agoUs = agoUs;
    this.store = EtcdDisk.of(assembly.etcd.machine).store;
  }

  object(key: string): KubeObject | undefined {
    const found = this.store.get(key)?.value as KubeObject | undefined;
    return found && earlier(found, this.agoUs);
  }

  /**
   * Yields the objects that belong to no workload or worker, such as namespaces, roles, ServiceAccounts and the control
   * plane's Nodes, with their etcd keys.
   */
  *common(): IterableIterator<readonly [key: string, object: KubeObject]> {
    const own = new Set(controlPlaneMachines(this.topology.controlPlane));
    const ofNodes = /^\/registry\/(minions|csinodes|leases\/kube-node-lease)\//;
    for (const { key, value } of this.below('/registry/')) {
      if (/^\/registry\/(deployments|replicasets|pods|events|leases\/kube-system|masterleases)\//.test(key)) continue;
      if (ofNodes.test(key) && !own.has(key.slice(key.lastIndexOf('/') + 1))) continue;
      yield [key, earlier(value, this.agoUs)];
    }
  }

  /** Returns a worker's Node, its Lease, and its CSINode if it has one. */
  node({ name }: NodeSpec): {
    readonly node: KubeObject;
    readonly lease: KubeObject;
    readonly csi: KubeObject | undefined;
  } {
    return {
      node: this.object(`/registry/minions/${name}`)!,
      lease: this.object(`/registry/leases/kube-node-lease/${name}`)!,
      csi: this.object(`/registry/csinodes/${name}`),
    };
  }

  workload(workload: RunningWorkload): Pattern {
    const { namespace = 'default' } = workload;
    const deployment = this.object(`/registry/deployments/${placeOf(workload)}`)!;
    const set = this.owned('replicasets', namespace, deployment);
    const pod = set && this.owned('pods', namespace, set);
    const machine = pod && this.assembly.hosts.get(pod.spec.nodeName)?.machine;
    const isReady = deployment.status?.availableReplicas === 1;
    return {
      workload,
      deployment,
      set: set!,
      machine,
      pod: isReady ? pod : undefined,
      record: isReady && machine ? storeOf(machine).pods.get(pod.metadata.uid!) : undefined,
    };
  }

  private owned(resource: string, namespace: string, owner: KubeObject): KubeObject | undefined {
    for (const { value } of this.below(`/registry/${resource}/${namespace}/`)) {
      if (controllerOf(value)?.uid === owner.metadata.uid) return earlier(value, this.agoUs);
    }
    return undefined;
  }

  private *below(prefix: string): IterableIterator<{ key: string; value: KubeObject }> {
    const { kvs } = this.store.rangeAt({ key: prefix, rangeEnd: `${prefix.slice(0, -1)}0` }, this.store.revision);
    for (const { key, value } of kvs) yield { key, value: value as KubeObject };
  }
}
