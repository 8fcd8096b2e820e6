import type { Container } from '../../../contracts/cri.ts';
import type { Process } from '../../../engine/index.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from '../context.ts';
import type { PodCache, RuntimePod } from './pod-cache.ts';

/**
 * Removes what is left of a pod's containers and sandboxes. Source: kubernetes v1.32 pkg/kubelet/kuberuntime/kuberuntime_gc.go,
 * and purgeInitContainers.
 * Differs: a sandbox is removed with its last container, not up to a minute later.
 */
export class PodGarbage extends KubeletComponent {
  private readonly cache: PodCache;

  constructor(context: KubeletContext, cache: PodCache) {
    super(context);
    this.cache = cache;
  }

  /** Keeps one exited container per name, since the status shows no more than that. */
  *prune(runtimePod: RuntimePod, pod: PodObject): Process<void> {
    const old = supersededIn(runtimePod);
    const sandboxes = new Set(old.map(({ sandboxId }) => sandboxId));
    if (runtimePod.sandbox) sandboxes.delete(runtimePod.sandbox.id);
    yield* this.remove(runtimePod, old, sandboxes, podAbout(pod));
  }

  /**
   * Removes old containers before a pod gets a new sandbox. Its init containers must run again, so their records go
   * too.
   */
  *makeRoom(runtimePod: RuntimePod, pod: PodObject): Process<void> {
    const init = new Set(pod.spec!.initContainers?.map(({ name }) => name));
    const old = new Set([...supersededIn(runtimePod), ...runtimePod.containers.filter(({ name }) => init.has(name))]);
    const sandboxes = new Set([...old].map(({ sandboxId }) => sandboxId));
    if (runtimePod.sandbox) sandboxes.add(runtimePod.sandbox.id);
    yield* this.remove(runtimePod, [...old], sandboxes, podAbout(pod));
    if (old.size > 0) this.cache.noteRemoved(pod.metadata.uid!, new Set([...old].map(({ id }) => id)));
  }

  /** Removes all of a pod's sandboxes and their containers. */
  *removeAll({ sandbox, containers }: RuntimePod, about: string): Process<void> {
    const ids = new Set(containers.map(({ sandboxId }) => sandboxId));
    if (sandbox) ids.add(sandbox.id);
    for (const sandboxId of ids) yield* this.context.cri.call<null>({ method: 'RemovePodSandbox', sandboxId }, about);
  }

  /** Removes the `old` containers, then any of `sandboxes` that are empty. */
  private *remove(
    { containers }: RuntimePod,
    old: readonly Container[],
    sandboxes: Set<string>,
    about: string,
  ): Process<void> {
    const { cri } = this.context;
    for (const { id } of old) yield* cri.call<null>({ method: 'RemoveContainer', containerId: id }, about);
    for (const container of containers) if (!old.includes(container)) sandboxes.delete(container.sandboxId);
    for (const sandboxId of sandboxes) yield* cri.call<null>({ method: 'RemovePodSandbox', sandboxId }, about);
  }
}

/** Returns the exited containers that have a newer exited container with the same name. */
function supersededIn({ containers }: RuntimePod): Container[] {
  const kept = new Set<string>();
  const old: Container[] = [];
  for (const container of containers.toReversed()) {
    if (container.state !== 'CONTAINER_EXITED') continue;
    if (kept.has(container.name)) old.push(container);
    else kept.add(container.name);
  }
  return old;
}
