import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../../../protocol/collections.ts';
import type { Engine } from '../../../engine/index.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';

/**
 * Maps IP addresses to pods for the plugins on all nodes. Each plugin records its own node's pods. Differs: all nodes
 * share one table of pod addresses and see changes immediately. Calico and Cilium distribute this information through
 * the API server.
 */
export class PodBook {
  private readonly pods = new Map<string, Typed<Pod>>();
  private readonly keys = new Map<string, string>();

  /** Records the address of the pod `namespace/name` before its containers start. */
  bind(ip: string, key: string): void {
    this.keys.set(ip, key);
  }

  put(pod: Typed<Pod>): void {
    const key = objectKey(pod);
    this.pods.set(key, pod);
    const { podIP, phase } = pod.status ?? {};
    if (!podIP || pod.spec?.hostNetwork) return;
    if (phase === 'Succeeded' || phase === 'Failed') this.release(podIP, key);
    // A terminating pod's address may already belong to another pod.
    else if (!pod.metadata.deletionTimestamp || !this.keys.has(podIP)) this.keys.set(podIP, key);
  }

  remove(pod: Typed<Pod>): void {
    const key = objectKey(pod);
    this.pods.delete(key);
    if (pod.status?.podIP) this.release(pod.status.podIP, key);
  }

  /** Releases the address unless a newer pod has taken it. */
  private release(ip: string, key: string): void {
    if (this.keys.get(ip) === key) this.keys.delete(ip);
  }

  at(ip: string): Typed<Pod> | undefined {
    const key = this.keys.get(ip);
    return key === undefined ? undefined : this.pods.get(key);
  }

  get(key: string): Typed<Pod> | undefined {
    return this.pods.get(key);
  }

  /** Yields every pod that has its own network namespace, with its address. */
  *entries(): Generator<readonly [string, Typed<Pod>]> {
    for (const [ip, key] of this.keys) {
      const pod = this.pods.get(key);
      if (pod) yield [ip, pod];
    }
  }
}

/** Returns the shared table for this simulation. */
export const podBookOf = memoized<Engine, PodBook>(() => new PodBook());
