import type { KubeObject } from '../apimachinery/meta.ts';
import { isAlreadyExists } from '../apimachinery/status.ts';
import type { Actor, Process } from '../engine/index.ts';
import { Client, isFailure, type Resource } from './client.ts';

const RETRY_US = 1_000_000;

/**
 * Creates the manifests for `name` once, in order, as an installer would. A marker on the machine's disk records
 * completion, so objects that are deleted later aren't recreated.
 */
export function* install(
  self: Actor,
  server: () => Actor,
  name: string,
  manifests: readonly (readonly [Resource, KubeObject])[],
): Process<void> {
  const installed = `${name}/installed`;
  if (self.machine.disk.get(installed)) return;
  const admin = new Client(self, server, { user: 'kubernetes-admin', userAgent: 'kubectl', qps: -1 });
  for (const [resource, object] of manifests) {
    for (;;) {
      const reply = yield* admin.resource(resource).create(object);
      if (!isFailure(reply) || isAlreadyExists(reply)) break;
      yield RETRY_US;
    }
  }
  self.machine.disk.set(installed, true);
}
