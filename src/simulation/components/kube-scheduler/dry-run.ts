import type { Node, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { SchedulingDecision } from '../../../protocol/insides/kube-scheduler.ts';
import { type KubeObject, objectKey, type Typed } from '../../apimachinery/meta.ts';
import { RandomStream } from '../../engine/index.ts';
import { Cache } from './cache/cache.ts';
import { DecisionLog } from './decision-log.ts';
import type { Lister, Listers } from './framework/listers.ts';
import { PodInfo } from './framework/pod-info.ts';
import type { Framework } from './framework/runtime.ts';
import { DEFAULT_SCHEDULER_NAME, type KubeSchedulerConfiguration } from './options.ts';
import { frameworksOf } from './profiles.ts';
import { NominatedPods } from './queue/nominated-pods.ts';
import { Algorithm } from './schedule-one.ts';

/** What the scheduler reads besides pods. */
export interface DryRunCluster {
  readonly nodes: readonly Typed<Node>[];
  readonly listers: Listers;
  readonly config: KubeSchedulerConfiguration;
  readonly nowUs: number;
}

/** The node that a pod gets and the pods that it preempts there, or why it gets none. */
export type Placement =
  | { readonly node: string; readonly victims: readonly Typed<Pod>[] }
  | { readonly node?: undefined; readonly message: string };

/** Listers for fixed objects. `objectsOf` takes a resource's name, such as `replicasets`. */
export function staticListers(objectsOf: (resource: string) => readonly KubeObject[]): Listers {
  const lister = <T>(resource: string): Lister<T> => {
    const objects = objectsOf(resource);
    const byKey = new Map(objects.map((object) => [objectKey(object), object as T]));
    return {
      get: (namespace, name) => byKey.get(objectKey({ metadata: { namespace, name } })),
      inNamespace: (namespace) => objects.filter(({ metadata }) => metadata.namespace === namespace) as T[],
      all: () => byKey.values(),
      size: objects.length,
    };
  };
  return {
    namespaces: lister('namespaces'),
    services: lister('services'),
    replicationControllers: lister('replicationcontrollers'),
    replicaSets: lister('replicasets'),
    statefulSets: lister('statefulsets'),
    persistentVolumes: lister('persistentvolumes'),
    persistentVolumeClaims: lister('persistentvolumeclaims'),
    storageClasses: lister('storageclasses'),
    csiNodes: lister('csinodes'),
    volumeAttachments: lister('volumeattachments'),
    podDisruptionBudgets: lister('poddisruptionbudgets'),
  };
}

/**
 * Runs the scheduler's plugins on a copy of a cluster's state, with no API server and no virtual time. Preempted pods
 * are gone at once.
 */
export class DryRun {
  private readonly cache = new Cache();
  private readonly frameworks: ReadonlyMap<string, Framework>;
  private readonly algorithm: Algorithm;
  private readonly log: DecisionLog;

  /** `pods` are the pods that have a node. */
  constructor({ nodes, listers, config, nowUs }: DryRunCluster, pods: readonly Typed<Pod>[]) {
    for (const node of nodes) this.cache.setNode(node);
    for (const pod of pods) this.cache.setPod(pod);
    const random = new RandomStream('kube-scheduler/dry-run');
    const chance = () => (bound: number) => random.int(bound);
    const base = { snapshot: this.cache, listers, nominator: new NominatedPods(), chance, nowUs: () => nowUs };
    this.frameworks = frameworksOf(config, base);
    this.log = new DecisionLog(base.nowUs);
    this.algorithm = new Algorithm(this.cache, chance, this.log);
  }

  /** Finds a node for a pod without changing anything. */
  find(pod: Typed<Pod>): Placement {
    const framework = this.frameworks.get(pod.spec!.schedulerName ?? DEFAULT_SCHEDULER_NAME);
    if (!framework) return { message: 'no such scheduler' };
    const info = new PodInfo(pod);
    const { node, diagnosis, state, error } = this.algorithm.schedule(framework, info);
    if (node) return { node: node.name, victims: [] };
    if (!diagnosis) return { message: error!.message };
    const { nominatedNode, victims } = framework.runPostFilter(state, info, diagnosis);
    return nominatedNode
      ? { node: nominatedNode, victims: victims.map((one) => one.pod) }
      : { message: diagnosis.message() };
  }

  /** Like `find`, with each node's verdict and scores. Undefined if the scheduler wouldn't look at any node. */
  explain(pod: Typed<Pod>): SchedulingDecision | undefined {
    const { attempts } = this.log;
    const placement = this.find(pod);
    const [decision] = this.log.attempts > attempts ? this.log.latest(1) : [];
    if (decision?.outcome !== 'unschedulable' || placement.node === undefined) return decision;
    return { ...decision, nominatedNode: placement.node, victims: placement.victims.map(objectKey) };
  }

  /** Finds a node for a pod and assigns it there, removing any preempted pods. */
  place(pod: Typed<Pod>): Placement {
    const placement = this.find(pod);
    if (placement.node === undefined) return placement;
    for (const { metadata } of placement.victims) this.cache.removePod(metadata.uid!);
    this.cache.setPod({ ...pod, spec: { ...pod.spec!, nodeName: placement.node } });
    return placement;
  }
}
