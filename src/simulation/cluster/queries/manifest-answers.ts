import type { ManifestProblem } from '../../../protocol/commands/commands.ts';
import type { Answer } from '../../../protocol/host/frames.ts';
import { toYaml } from '../../../yaml/index.ts';
import { errorText, type FieldError } from '../../apimachinery/field.ts';
import { apiVersionOf, parseApiVersion } from '../../apimachinery/group.ts';
import { isMap } from '../../apimachinery/managed-fields/merge-type.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { decodeManifest } from '../../components/kubectl/manifest/decode.ts';
import type { StrategyContext } from '../../kinds/kind.ts';
import { findLaterKind } from '../../kinds/later-kind-names.ts';
import { kindByKind } from '../../kinds/registry.ts';
import { strictDecode } from '../../kinds/schema/decode.ts';
import { kindSchema } from '../../kinds/schema/structure.ts';
import type { Release } from '../../versions/index.ts';
import { jsonErrorsModule } from '../../kinds/json-errors/lazy.ts';
import type { ObjectReader } from '../assembly/cluster-parts.ts';

const MAX_PROBLEMS = 50;

/**
 * Returns a manifest's problems without making a request: kubectl's parse errors, and the validation errors that
 * creating each object would cause.
 */
export function problemsOf(cluster: ObjectReader, manifest: string): Extract<Answer, { about: 'problems' }> {
  const problems: ManifestProblem[] = [];
  for (const decoded of decodeManifest(manifest, cluster.release)) {
    const { index } = decoded.document;
    if ('error' in decoded) problems.push({ message: decoded.error, document: index, ...decoded.position });
    else
      for (const object of itemsOf(decoded.value))
        problems.push(...inObject(cluster, object).map((problem) => ({ ...problem, document: index })));
  }
  return { about: 'problems', problems: problems.slice(0, MAX_PROBLEMS) };
}

/** Returns a List's items, or else the value itself. A value that isn't an object is reported later, as one problem. */
function itemsOf(value: unknown): unknown[] {
  if (value === null) return [];
  const { kind, items } = (typeof value === 'object' ? value : {}) as { kind?: unknown; items?: unknown };
  return kind === 'List' && Array.isArray(items) ? items : [value];
}

type Problem = Omit<ManifestProblem, 'document'>;

function inObject(cluster: ObjectReader, value: unknown): Problem[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return [{ message: 'error: a document must be a mapping with apiVersion and kind' }];
  const object = value as KubeObject;
  if (!object.apiVersion) return [{ message: 'apiVersion not set', field: 'apiVersion' }];
  if (!object.kind) return [{ message: 'kind not set', field: 'kind' }];
  const { group, version } = parseApiVersion(object.apiVersion);
  const kind = kindByKind(group, object.kind);
  const schema = kindSchema(object.apiVersion, object.kind, cluster.release);
  if (!schema || (kind ? kind.version !== version : !findLaterKind(cluster.release, object.apiVersion, object.kind)))
    return isCustom(cluster, object)
      ? []
      : [{ message: `no matches for kind "${object.kind}" in version "${object.apiVersion}"`, field: 'kind' }];
  const decoded = strictDecode(schema, object, version);
  if (decoded.error !== undefined) return [{ message: decoded.error, ...placeIn(decoded.error) }];
  const unknown = decoded.problems.map((message): Problem => ({ message, ...placeIn(message) }));
  return unknown.length > 0 || !kind ? unknown : validationProblems(kind, decoded.object, cluster.release);
}

/**
 * Extracts the field from messages such as `unknown field "spec.foo"` and `Go struct field DeploymentSpec.spec.replicas
 * of type`.
 */
function placeIn(message: string): { field?: string } {
  const field = /field "([^"]+)"/.exec(message)?.[1] ?? /Go struct field [^. ]*\.(\S+) of type/.exec(message)?.[1];
  return field === undefined ? {} : { field };
}

function isCustom(cluster: ObjectReader, { apiVersion, kind }: KubeObject): boolean {
  const { group, version } = parseApiVersion(apiVersion!);
  return cluster
    .objects('customresourcedefinitions')
    .some(
      ({ spec }) =>
        spec.group === group &&
        spec.names.kind === kind &&
        spec.versions.some((one: { name: string; served: boolean }) => one.name === version && one.served),
    );
}

const context: StrategyContext = { nowUs: 0, randomInt: () => 0 };

/** Validates the object as it would be created: with defaults, a name and a namespace. */
export function validationProblems(
  kind: NonNullable<ReturnType<typeof kindByKind>>,
  object: KubeObject,
  release: Release,
): Problem[] {
  const metadata = {
    ...object.metadata,
    name: object.metadata?.name ?? (object.metadata?.generateName ? `${object.metadata.generateName}xxxxx` : undefined),
    uid: '0',
    ...(kind.namespaced ? { namespace: object.metadata?.namespace ?? 'default' } : {}),
  };
  try {
    const made = kind.strategy.prepareForCreate(kind.default({ ...object, metadata } as KubeObject, release), {
      ...context,
      release,
    });
    return kind.strategy
      .validate(made, release)
      .map((error) => (release.has('JsonErrorValues') ? jsonErrorsModule.get().inLaterWords(error, release) : error))
      .map((error: FieldError) => ({ message: errorText(error), field: error.field }));
  } catch {
    // The API server decodes more strictly before it validates, so it will give a better message.
    return [];
  }
}

/**
 * Returns both sides of the diff for applying a manifest. The live side has only the fields that this manifest or the
 * last applied one sets. A student sees only their own namespace.
 */
export function liveOf(cluster: ObjectReader, manifest: string, student?: string): Extract<Answer, { about: 'live' }> {
  const live: string[] = [];
  const wanted: string[] = [];
  const find = finderIn(cluster);
  for (const decoded of decodeManifest(manifest, cluster.release)) {
    if ('error' in decoded) continue;
    for (const value of itemsOf(decoded.value)) {
      const object = liveObject(cluster, find, value as KubeObject, student);
      if (object && (!student || object.metadata.namespace === student))
        live.push(toYaml(pickFields(object, [value, lastApplied(object)])));
      wanted.push(toYaml(value));
    }
  }
  return { about: 'live', live: live.join('---\n'), wanted: wanted.join('---\n'), found: live.length };
}

type Find = (resource: string, namespace: string, name: string) => KubeObject | undefined;

/** Returns a function that finds objects by name. It indexes each resource once, on first use. */
function finderIn(cluster: ObjectReader): Find {
  const byResource = new Map<string, ReadonlyMap<string, KubeObject>>();
  return (resource, namespace, name) => {
    let named = byResource.get(resource);
    if (!named) {
      const keyed = cluster
        .objects(resource)
        .map((object) => [`${object.metadata.namespace ?? ''}/${object.metadata.name}`, object] as const);
      byResource.set(resource, (named = new Map(keyed)));
    }
    return named.get(`${namespace}/${name}`) ?? named.get(`/${name}`);
  };
}

function liveObject(
  cluster: ObjectReader,
  find: Find,
  object: KubeObject,
  namespace = 'default',
): KubeObject | undefined {
  const name = object?.metadata?.name;
  if (typeof object?.apiVersion !== 'string' || typeof object.kind !== 'string' || !name) return undefined;
  const { group } = parseApiVersion(object.apiVersion);
  const kind = kindByKind(group, object.kind);
  const resource = kind?.resource ?? customResource(cluster, group, object.kind);
  if (resource === undefined) return undefined;
  const live = find(resource, object.metadata.namespace ?? namespace, name);
  return live && { ...live, apiVersion: kind ? apiVersionOf(kind) : object.apiVersion, kind: object.kind };
}

const customResource = (cluster: ObjectReader, group: string, kind: string): string | undefined =>
  cluster.objects('customresourcedefinitions').find(({ spec }) => spec.group === group && spec.names.kind === kind)
    ?.spec.names.plural as string | undefined;

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

function lastApplied({ metadata }: KubeObject): unknown {
  try {
    const applied = JSON.parse(metadata.annotations?.[LAST_APPLIED] ?? 'null') as KubeObject | null;
    return applied && { ...applied, metadata: { ...applied.metadata, annotations: undefined, namespace: undefined } };
  } catch {
    return null;
  }
}

/** Keeps the parts of `value` that one of `others` also has. List items are matched by name, or else by index. */
function pickFields(value: unknown, others: readonly unknown[]): unknown {
  if (isMap(value)) {
    const maps = others.filter(isMap);
    if (maps.length === 0) return value;
    const kept = Object.entries(value).filter(([key]) => maps.some((map) => map[key] !== undefined));
    return Object.fromEntries(
      kept.map(([key, one]) => [
        key,
        pickFields(
          one,
          maps.map((map) => map[key]),
        ),
      ]),
    );
  }
  if (!Array.isArray(value)) return value;
  const lists = others.filter(Array.isArray);
  return value.map((item: unknown, i) =>
    pickFields(
      item,
      lists.map((list: readonly unknown[]) =>
        isMap(item) && typeof item.name === 'string'
          ? list.find((one) => isMap(one) && one.name === item.name)
          : list[i],
      ),
    ),
  );
}
