import { quote } from '../../apimachinery/go-format.ts';
import { failure, isStatusFailure, type Status } from '../../apimachinery/status.ts';
import type { Process } from '../../engine/index.ts';
import type { ApiResource } from './api-resource.ts';
import type { ApiServer } from './server.ts';

/** Parses a resourceVersion. Returns undefined if it isn't a number. */
export function parseResourceVersion(text: string): number | undefined {
  return /^\d+$/.test(text) ? Number(text) : undefined;
}

/** The error for an invalid resourceVersion. The real server reports the raw parse failure too. */
export const malformedResourceVersion = (text: string): string =>
  `resourceVersion: Invalid value: ${quote(text)}: strconv.ParseUint: parsing ${quote(text)}: invalid syntax`;

/**
 * Waits until a resource's watch cache is as fresh as requested: '' means as fresh as etcd, '0' means any state, and
 * any other value means at least that version. Reading etcd's revision is enough, because responses and watch events
 * share one ordered connection. Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go,
 * GetList with ConsistentListFromCache.
 */
export function* freshEnough(
  server: ApiServer,
  resource: ApiResource,
  resourceVersion: string,
): Process<Status | undefined> {
  const { cacher } = resource;
  const asked = parseResourceVersion(resourceVersion);
  if (resourceVersion !== '' && asked === undefined) return failure(500, '', malformedResourceVersion(resourceVersion));
  const unready = cacher.ready ? undefined : yield* cacher.waitUntilReady();
  if (unready !== undefined) return unready;
  if (asked !== undefined && cacher.revision >= asked) return undefined;
  const newest = yield* server.storage.revision();
  if (isStatusFailure(newest)) return newest;
  cacher.progress(newest);
  return yield* cacher.waitFor(asked ?? newest);
}
