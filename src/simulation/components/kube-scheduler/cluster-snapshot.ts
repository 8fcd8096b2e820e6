import type { Node, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { SharedInformerFactory } from '../../client-go/index.ts';
import { Cache } from './cache/cache.ts';
import { CycleState } from './framework/cycle-state.ts';
import { PodInfo } from './framework/pod-info.ts';
import { Framework } from './framework/runtime.ts';
import type { Status } from './framework/status.ts';
import { informersOf, listersOf } from './informers.ts';
import { defaultProfile } from './plugins/registry.ts';

/** Where a pod would be placed. If it doesn't fit, `node` is absent and `reasons` come from the last node tried. */
export interface Placement {
  readonly node?: string;
  readonly reasons: readonly string[];
}

/**
 * A view of the cluster from a factory's informers, for simulating placement with the scheduler's default profile.
 * Simulation takes no virtual time, and the caller must call `reset` before it yields. Source: kubernetes autoscaler
 * v1.32 cluster-autoscaler/simulator/clustersnapshot.
 */
export class ClusterSnapshot {
  private readonly cache = new Cache();
  private readonly framework: Framework;
  private readonly undo: (() => void)[] = [];

  constructor(factory: SharedInformerFactory, nowUs: () => number) {
    const informers = informersOf(factory);
    this.framework = new Framework({
      profile: defaultProfile,
      snapshot: this.cache,
      listers: listersOf(informers),
      nominator: { empty: true, nominatedTo: () => [] },
      chance: () => () => 0,
      nowUs,
    });
    const setNode = (node: Typed<Node>): void => void this.cache.setNode(node);
    const setPod = (pod: Typed<Pod>): void => {
      if (pod.spec!.nodeName) this.cache.setPod(pod);
    };
    informers.nodes.addHandler({ onWrite: setNode, onDelete: ({ metadata }) => this.cache.removeNode(metadata.name!) });
    informers.pods.addHandler({
      onWrite: setPod,
      onDelete: ({ metadata }) => void this.cache.removePod(metadata.uid!),
    });
  }

  /** A checkpoint that `reset` can return to. */
  get mark(): number {
    return this.undo.length;
  }

  podsOn(node: string): readonly Typed<Pod>[] {
    return this.cache.get(node)?.pods.map(({ pod }) => pod) ?? [];
  }

  /** Adds a future node, with the pods that it will always have. */
  addNode(node: Typed<Node>, pods: readonly Typed<Pod>[]): void {
    const name = node.metadata.name!;
    this.cache.setNode(node);
    this.undo.push(() => this.cache.removeNode(name));
    for (const pod of pods) this.put(new PodInfo(pod), name);
  }

  /** Moves a pod to the first of these nodes that fits. If none does, the pod stays where it is. */
  place(pod: Typed<Pod>, nodes: readonly string[]): Placement {
    const before = this.mark;
    this.take(pod);
    const info = new PodInfo({ ...pod, spec: { ...pod.spec!, nodeName: undefined } });
    const state = new CycleState();
    const { rejection, nodeNames } = this.framework.runPreFilter(state, info);
    let status: Status | null = rejection;
    for (const name of rejection ? [] : nodes) {
      const node = this.cache.get(name);
      if (!node || nodeNames?.has(name) === false) continue;
      status = this.framework.runFilters(state, info, node);
      if (status !== null) continue;
      this.put(info, name);
      return { node: name, reasons: [] };
    }
    this.reset(before);
    return { reasons: status?.reasons ?? ["node(s) didn't match Pod's node affinity/selector"] };
  }

  /** Undoes the changes made since `mark`. */
  reset(mark = 0): void {
    while (this.undo.length > mark) this.undo.pop()!();
  }

  private put(info: PodInfo, node: string): void {
    this.cache.assume(info, node);
    this.undo.push(() => this.cache.forget(info));
  }

  private take({ metadata }: Typed<Pod>): void {
    const known = this.cache.removePod(metadata.uid!);
    if (known) this.undo.push(() => this.cache.assume(known, known.nodeName));
  }
}
