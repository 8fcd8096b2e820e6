import type { KubeObject } from '../../../apimachinery/meta.ts';
import { generateUid } from '../../../apimachinery/names.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { RBAC_GROUP } from '../rbac/books.ts';
import type { ApiServer } from '../server.ts';
import { flowControl } from './flow-control.ts';
import { type BootstrapObject, bootstrapPolicy } from './objects.ts';

const POLL_US = 1_000;
const RETRY_US = 1_000_000;

/**
 * Writes any missing default roles, bindings, priority levels and flow schemas, then starts accepting clients. Source:
 * kubernetes v1.32 pkg/registry/rbac/rest/storage_rbac.go and pkg/registry/flowcontrol/rest/storage_flowcontrol.go,
 * PostStartHook. Differs: the default roles are written in one transaction, and modified roles aren't reconciled. Other
 * clients are admitted only after that, while a real server returns 403 for about a second.
 */
export function* writeBootstrapPolicy(server: ApiServer): Process<void> {
  const { access, resources } = server;
  if (access.open) return;
  const { books } = access.rbac;
  // Wait for the namespace cache. While it's empty, admission would treat every namespace as missing.
  const namespaces = resources.get('', 'namespaces')?.cacher;
  while (!books.ready || namespaces?.ready === false) yield POLL_US;
  const { naming } = server.self.engine;
  const isMissing = ({ group = RBAC_GROUP, resource, object: { metadata } }: BootstrapObject): boolean =>
    resources.get(group, resource)?.cached(metadata.namespace ?? '', metadata.name!) === undefined;
  const missing = [...bootstrapPolicy(server.self.release), ...flowControl(server.clock.now())].filter(isMissing);
  const entries = missing.map((one) => {
    const place = placeOf(server, one);
    return { place, object: born(one.object, server.clock.now(), naming.next('kube-apiserver/rbac-uid', place.key)) };
  });
  for (let written = entries.length === 0; !written;) {
    const revision = yield* server.storage.createTogether(entries);
    written = !isStatusFailure(revision);
    if (!written) yield RETRY_US;
  }
  while (missing.some(isMissing)) yield POLL_US;
  access.openDoor();
}

function placeOf(
  server: ApiServer,
  { group = RBAC_GROUP, resource, object: { metadata } }: BootstrapObject,
): { readonly key: string } {
  return { key: server.resources.get(group, resource)!.key(metadata.namespace ?? '', metadata.name!) };
}

function born(object: KubeObject, now: string, randomInt: (bound: number) => number): KubeObject {
  return { ...object, metadata: { ...object.metadata, uid: generateUid(randomInt), creationTimestamp: now } };
}
