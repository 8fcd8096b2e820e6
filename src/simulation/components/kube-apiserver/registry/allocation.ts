import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Status } from '../../../apimachinery/status.ts';
import type { ApiResource } from '../api-resource.ts';

/** The values reserved for a write. `revert` releases them if the write fails. */
export interface Allocation {
  readonly object: KubeObject;
  revert(): void;
}

/**
 * Allocates cluster-unique values such as IP addresses and ports. It learns of released values from the watch cache.
 */
export interface Allocator {
  forCreate(object: KubeObject): Allocation | Status;
  forUpdate(next: KubeObject, current: KubeObject): Allocation | Status;
}

/** The allocator of a resource, if it has one. */
export function allocatorFor(
  server: { readonly allocators: ReadonlyMap<string, Allocator> },
  resource: ApiResource,
): Allocator | undefined {
  return server.allocators.get(resource.id);
}
