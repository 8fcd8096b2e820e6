import type { KubeObject } from '../../apimachinery/meta.ts';
import { isAlreadyExists } from '../../apimachinery/status.ts';
import { type Client, isFailure, type Resource } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import { kindByKind } from '../../kinds/registry.ts';
import { readYaml, splitDocuments } from '../../../yaml/index.ts';
import { KubeadmError } from './context.ts';

function resourceOf({ apiVersion, kind }: KubeObject): Resource {
  const slash = apiVersion.indexOf('/');
  const group = apiVersion.slice(0, Math.max(slash, 0));
  const { resource, namespaced } = kindByKind(group, kind)!;
  return { group, version: apiVersion.slice(slash + 1), resource, namespaced };
}

/** Creates an object, or patches it if it already exists. */
export function* put(client: Client, object: KubeObject): Process<void> {
  const resource = client.resource(resourceOf(object));
  const { namespace = '', name } = object.metadata;
  let reply = yield* resource.create(object);
  if (isAlreadyExists(reply))
    reply = yield* resource.patch(namespace, name!, 'application/merge-patch+json', { ...object, metadata: {} });
  if (isFailure(reply)) throw new KubeadmError(`unable to create ${object.kind} ${name}: ${reply.message}`);
}

/** Creates or patches every object in a manifest. */
export function* putAll(client: Client, manifest: string): Process<void> {
  for (const { text } of splitDocuments(manifest)) yield* put(client, readYaml(text) as KubeObject);
}
