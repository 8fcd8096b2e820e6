import { splitDocuments } from '../../../../yaml/index.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import { isDict, isTrue } from '../../../apimachinery/go-template/values.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { createThreeWayJsonMergePatch, createThreeWayMergePatch } from '../../../apimachinery/patch/three-way.ts';
import type { ApiQuery } from '../../../apimachinery/request.ts';
import { isConflict, isNotFound } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { kindByKind } from '../../../kinds/registry.ts';
import { type Mapping, mappingOfType } from '../../kubectl/arguments/mapping.ts';
import { placeOf } from '../../kubectl/session.ts';
import { readMap } from '../chart/chart.ts';
import { checked, type Helm } from '../command.ts';
import { fail } from '../error.ts';
import { generatedValues } from './own-values.ts';
import type { Release } from './storage.ts';

/** An object of a release, and where it goes. */
export interface Resource {
  readonly mapping: Mapping;
  /** '' for a cluster-scoped object. */
  readonly namespace: string;
  readonly name: string;
  readonly object: KubeObject;
}

const MANAGED_BY = { 'app.kubernetes.io/managed-by': 'Helm' };
const ownerOf = ({ name, namespace }: Release) => ({
  'meta.helm.sh/release-name': name,
  'meta.helm.sh/release-namespace': namespace,
});

export const idOf = ({ mapping, namespace, name }: Resource): string => `${mapping.kind}/${namespace}/${name}`;
export const findSame = (resources: readonly Resource[], wanted: Resource): Resource | undefined =>
  resources.find((one) => idOf(one) === idOf(wanted) && one.mapping.group === wanted.mapping.group);
export const policyOf = ({ metadata }: KubeObject): string | undefined =>
  metadata.annotations?.['helm.sh/resource-policy'];

export function* mappingFor({ session }: Helm, apiVersion: string, kind: string): Process<Mapping | undefined> {
  const [version, group = ''] = apiVersion.split('/').reverse();
  return yield* mappingOfType(session, group, version, kind);
}

/** Throws HelmError for a document that isn't an object of a type that the server has. */
export function* resourcesIn(helm: Helm, manifest: string): Process<Resource[]> {
  const context = 'unable to build kubernetes objects from release manifest';
  const documents = splitDocuments(manifest)
    .map(({ text }) => readMap(text, context))
    .filter(isTrue);
  const resources: Resource[] = [];
  for (const fields of documents.flatMap((one) =>
    Array.isArray(one['items']) ? one['items'].filter(isDict) : [one],
  )) {
    const missing = ['apiVersion', 'kind']
      .filter((field) => typeof fields[field] !== 'string')
      .map((field) => `${field} not set`);
    if (missing.length > 0) fail(`${context}: error validating "": error validating data: [${missing.join(', ')}]`);
    const object = { ...fields, metadata: fields['metadata'] ?? {} } as unknown as KubeObject;
    const [name, namespace] = [textOf(object.metadata.name ?? ''), textOf(object.metadata.namespace ?? '')];
    const mapping =
      (yield* mappingFor(helm, object.apiVersion, object.kind)) ??
      fail(
        `${context}: resource mapping not found for name: "${name}" namespace: "${namespace}" from "": no matches for kind "${object.kind}" in version "${object.apiVersion}"\nensure CRDs are installed first`,
      );
    if (name === '') fail(`${context}: the ${object.kind}'s resource name may not be empty`);
    resources.push({ mapping, name, object, namespace: mapping.namespaced ? namespace || helm.session.namespace : '' });
  }
  return resources;
}

/** A release's objects, with the label and the annotations that say whose they are. */
export function* ownedResources(helm: Helm, release: Release): Process<Resource[]> {
  return (yield* resourcesIn(helm, release.manifest)).map((resource) => {
    const { metadata } = resource.object;
    const marks = {
      labels: { ...metadata.labels, ...MANAGED_BY },
      annotations: { ...metadata.annotations, ...ownerOf(release) },
    };
    return { ...resource, object: { ...resource.object, metadata: { ...metadata, ...marks } } };
  });
}

export function* liveObject({ session }: Helm, resource: Resource): Process<KubeObject | undefined> {
  const live = yield* session.get(resource.mapping, resource.namespace, resource.name);
  return isNotFound(live) ? undefined : checked(live, `could not get information about the resource ${idOf(resource)}`);
}

/** Fails if one of the objects exists and isn't this release's. Returns those that don't exist. */
export function* checkOwnership(
  helm: Helm,
  release: Release,
  resources: readonly Resource[],
  operation: string,
): Process<Resource[]> {
  const problemsIn = (
    what: string,
    wanted: Readonly<Record<string, string>>,
    actual: Readonly<Record<string, string>> = {},
  ): string[] =>
    Object.entries(wanted)
      .filter(([key, value]) => actual[key] !== value)
      .map(([key, value]) =>
        key in actual
          ? `key "${key}" must equal "${value}": current value is "${actual[key]}"`
          : `missing key "${key}": must be set to "${value}"`,
      )
      .map((problem) => `; ${what} validation error: ${problem}`);
  const missing: Resource[] = [];
  for (const resource of resources) {
    const metadata = (yield* liveObject(helm, resource))?.metadata;
    if (!metadata) missing.push(resource);
    const problems =
      metadata && !helm.flags.bool('take-ownership')
        ? [
            ...problemsIn('label', MANAGED_BY, metadata.labels),
            ...problemsIn('annotation', ownerOf(release), metadata.annotations),
          ]
        : [];
    if (problems.length > 0)
      fail(
        `unable to continue with ${operation}: ${resource.mapping.kind} "${resource.name}" in namespace "${resource.namespace}" exists and cannot be imported into the current release: invalid ownership metadata${problems.join('')}`,
      );
  }
  return missing;
}

/** Creates or updates an object. `before` is what the previous revision rendered, which client-side apply compares with. */
export function* applyResource(helm: Helm, release: Release, resource: Resource, before?: KubeObject): Process<void> {
  const { session, flags } = helm;
  const { mapping, namespace, name, object } = resource;
  if (mapping.kind === 'Secret') helm.context.onGenerated(generatedValues(object, release));
  const request = { ...placeOf(mapping, namespace), name, body: object, query: { fieldManager: 'helm' } };
  if (release.apply_method === 'ssa') {
    const query = { ...request.query, force: flags.bool('force-conflicts') };
    const reply = yield* session.send({
      ...request,
      verb: 'patch',
      contentType: 'application/apply-patch+yaml',
      query,
    });
    const problem = isConflict(reply) ? 'conflict occurred while applying' : 'server-side apply failed for';
    return void checked(
      reply,
      `${problem} object ${namespace}/${name} ${mapping.group}/${mapping.version}, Kind=${mapping.kind}`,
    );
  }
  const live = yield* liveObject(helm, resource);
  if (!live)
    return void checked(
      yield* session.send({ ...request, verb: 'create', name: undefined }),
      'failed to create resource',
    );
  if (flags.bool('force-replace') || flags.bool('force')) {
    const body = { ...object, metadata: { ...object.metadata, resourceVersion: live.metadata.resourceVersion } };
    return void checked(yield* session.send({ ...request, verb: 'update', body }), 'failed to replace object');
  }
  const patch = kindByKind(mapping.group, mapping.kind)
    ? ({
        contentType: 'application/strategic-merge-patch+json',
        body: createThreeWayMergePatch(before, object, live, mapping.kind),
      } as const)
    : ({
        contentType: 'application/merge-patch+json',
        body: createThreeWayJsonMergePatch(before, object, live),
      } as const);
  checked(
    yield* session.send({ ...request, verb: 'patch', ...patch }),
    `cannot patch "${name}" with kind ${mapping.kind}`,
  );
}

export function* deleteResource(
  { session }: Helm,
  resource: Resource,
  propagationPolicy: ApiQuery['propagationPolicy'] = 'Background',
): Process<void> {
  const { mapping, namespace, name } = resource;
  const reply = yield* session.send({
    ...placeOf(mapping, namespace),
    verb: 'delete',
    name,
    query: { propagationPolicy },
  });
  if (!isNotFound(reply)) checked(reply, `failed to delete ${idOf(resource)}`);
}
