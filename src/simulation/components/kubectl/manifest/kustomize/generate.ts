import { configMapFields } from '../config-map-fields.ts';
import { encodeBase64 } from '../../../../apimachinery/base64.ts';
import { fail } from '../../errors.ts';
import { readBelow } from './load.ts';
import type { Generator, GeneratorOptions, Kustomization, Target, Workspace, Transformer } from './plan.ts';
import { hasId, idOf, idsOf, type Resource } from './resource.ts';

/** Adds the generators' objects. With `behavior`, a generator changes an object that a base already has. */
export const withGenerated: Transformer = (session, folder, plan, resources) => {
  return [
    ...(plan.configMapGenerator ?? []).map((one) => [one, 'ConfigMap'] as const),
    ...(plan.secretGenerator ?? []).map((one) => [one, 'Secret'] as const),
  ].reduce((list, [generator, kind]) => {
    const made = generate(session, folder, plan, generator, kind);
    return session.leniency?.skipsKustomizeFields ? [...list, made] : absorbed(list, made, generator.behavior);
  }, resources);
};

/** Source: kustomize api/resmap/reswrangler.go, appendReplaceOrMerge. */
function absorbed(resources: readonly Resource[], made: Resource, behavior = ''): readonly Resource[] {
  const { kind, name, namespace } = idOf(made.object);
  const isInNamespace = (id: Target): boolean => (id.namespace || 'default') === (namespace || 'default');
  const old = resources.find((one) => hasId(one, { kind, name }) && idsOf(one).some(isInNamespace));
  const id = `merging from generator: id resid.ResId{Gvk:resid.Gvk{Group:"", Version:"v1", Kind:"${kind}", isClusterScoped:false}, Name:"${name}", Namespace:"${namespace ?? ''}"}`;
  const changes = behavior === 'merge' || behavior === 'replace';
  if (!old) return changes ? fail(`${id} does not exist; cannot merge or replace`) : [...resources, made];
  if (!changes) fail(`${id} exists; behavior must be merge or replace`);
  const metadata = { ...old.object.metadata };
  for (const field of ['labels', 'annotations'] as const)
    if (made.object.metadata[field]) metadata[field] = { ...metadata[field], ...made.object.metadata[field] };
  const data = { ...(behavior === 'merge' ? (old.object.data as object) : {}), ...(made.object.data as object) };
  const changed = { ...old, object: { ...made.object, metadata, data }, hashed: old.hashed && made.hashed };
  return resources.map((one) => (one === old ? changed : one));
}

/** Generates a ConfigMap or Secret from literals, files and `KEY=value` lines. */
function generate(
  session: Workspace,
  folder: string,
  plan: Kustomization,
  generator: Generator,
  kind: 'ConfigMap' | 'Secret',
): Resource {
  const options: GeneratorOptions = { ...plan.generatorOptions, ...generator.options };
  const read = (path: string): string =>
    readBelow(session, folder, path) ??
    fail(
      `loading KV pairs: file sources: [${path}]: evalsymlink failure on '${folder}/${path}' : lstat ${session.context.absolutePath?.(`${folder}/${path}`) ?? path}: no such file or directory`,
    );
  const env = generator.env && !session.leniency?.skipsKustomizeFields ? [generator.env] : [];
  const pairs = [
    ...[...(generator.envs ?? []), ...env].flatMap((path) => lines(read(path))),
    ...(generator.files ?? []).map((spec) => fileOf(spec, read)),
    ...(generator.literals ?? []).map(literal),
  ];
  const encoded = () => Object.fromEntries(pairs.map(([key, value]) => [key, encodeBase64(value)]));
  const labels = { ...plan.generatorOptions?.labels, ...generator.options?.labels };
  const annotations = { ...plan.generatorOptions?.annotations, ...generator.options?.annotations };
  const metadata = {
    name: generator.name,
    ...(generator.namespace ? { namespace: generator.namespace } : {}),
    ...(Object.keys(labels).length > 0 ? { labels } : {}),
    ...(Object.keys(annotations).length > 0 ? { annotations } : {}),
  };
  const object = {
    apiVersion: 'v1',
    kind,
    metadata,
    ...(kind === 'Secret'
      ? { data: encoded(), type: generator.type ?? 'Opaque' }
      : { data: {}, ...configMapFields(pairs) }),
    ...(options.immutable ? { immutable: true } : {}),
  };
  return { object, hashed: !options.disableNameSuffixHash };
}

function literal(pair: string): [string, string] {
  const at = pair.indexOf('=');
  if (at < 1) fail(`loading KV pairs: literal sources: [${pair}]: invalid literal source ${pair}, expected key=value`);
  return [pair.slice(0, at), pair.slice(at + 1).replace(/^(["'])([\s\S]*)\1$/, '$2')];
}

function fileOf(spec: string, read: (path: string) => string): [string, string] {
  const at = spec.indexOf('=');
  const path = spec.slice(at + 1);
  return [at < 0 ? path.slice(path.lastIndexOf('/') + 1) : spec.slice(0, at), read(path)];
}

const lines = (text: string): [string, string][] =>
  text
    .split('\n')
    .map((line) => line.trimStart())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => [line.split('=')[0], line.slice(line.indexOf('=') + 1)]);
