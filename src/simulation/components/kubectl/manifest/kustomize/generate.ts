import { base64 } from '../../base64.ts';
import { fail } from '../../errors.ts';
import type { Resource } from './build.ts';
import type { Generator, GeneratorOptions, Kustomization, Workspace } from './plan.ts';

/** Generates a ConfigMap or Secret from literals, files and `KEY=value` lines. */
export function generate(
  session: Workspace,
  folder: string,
  plan: Kustomization,
  generator: Generator,
  kind: 'ConfigMap' | 'Secret',
): Resource {
  const options: GeneratorOptions = { ...plan.generatorOptions, ...generator.options };
  const read = (path: string): string =>
    session.context.readFile?.(`${folder}/${path}`) ??
    fail(
      `loading KV pairs: file sources: [${path}]: evalsymlink failure on '${folder}/${path}' : lstat ${session.context.absolutePath?.(`${folder}/${path}`) ?? path}: no such file or directory`,
    );
  const pairs = [
    ...(generator.envs ?? []).flatMap((path) => lines(read(path))),
    ...(generator.files ?? []).map((spec) => fileOf(spec, read)),
    ...(generator.literals ?? []).map(literal),
  ];
  const data = Object.fromEntries(pairs.map(([key, value]) => [key, kind === 'Secret' ? base64(value) : value]));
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
    data,
    ...(kind === 'Secret' ? { type: generator.type ?? 'Opaque' } : {}),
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
