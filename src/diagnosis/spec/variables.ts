import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { decodeBase64 } from '../../simulation/apimachinery/base64.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';

/** The objects of the files, or of a running cluster. */
export interface Objects {
  get(kind: string, namespace: string | undefined, name: string): KubeObject | undefined;
  ofKind(...kinds: readonly string[]): readonly KubeObject[];
}

/** A pod or a workload, with its pod spec. */
export interface PodSource {
  readonly object: KubeObject;
  readonly spec: PodSpec;
}

/** Longer values are certificates or code, in characters. */
export const MAX_VALUE_LENGTH = 2_000;

export function dataOf(objects: Objects, { object }: PodSource, kind: string, name = ''): Map<string, string> {
  const { data, stringData } = objects.get(kind, object.metadata.namespace, name) ?? ({} as Record<string, never>);
  const decode = kind === 'Secret' ? decodeBase64 : String;
  const stored = Object.entries<string>(data ?? {}).map(([key, value]) => [key, decode(value ?? '')] as const);
  return new Map([...stored, ...Object.entries<string>(stringData ?? {})]);
}

/** A container's variables, as far as they're known before its pod exists. */
export function variablesOf(
  objects: Objects,
  workload: PodSource,
  container: Container,
  expand: (text: string, variables: ReadonlyMap<string, string>) => string,
): Map<string, string> {
  const variables = new Map<string, string>();
  const set = (name: string, value = ''): void => void variables.set(name, value.slice(0, MAX_VALUE_LENGTH));
  const read = (secret?: { name?: string }, configMap?: { name?: string }): Map<string, string> =>
    dataOf(objects, workload, secret ? 'Secret' : 'ConfigMap', (secret ?? configMap)?.name);
  for (const { prefix = '', secretRef, configMapRef } of container.envFrom ?? [])
    for (const [key, value] of read(secretRef, configMapRef)) set(prefix + key, value);
  for (const { name = '', value = '', valueFrom } of container.env ?? []) {
    const { secretKeyRef, configMapKeyRef, fieldRef } = valueFrom ?? {};
    const key = (secretKeyRef ?? configMapKeyRef)?.key;
    if (fieldRef?.fieldPath === 'metadata.namespace') set(name, workload.object.metadata.namespace);
    else set(name, key ? read(secretKeyRef, configMapKeyRef).get(key) : expand(value, variables));
  }
  return variables;
}

/** A key of a ConfigMap or a Secret. */
export interface Origin {
  readonly object: KubeObject;
  readonly key: string;
}

/** Where a variable's value is, unless the container has it. */
export function originOf(
  objects: Objects,
  pod: PodSource,
  { env, envFrom = [] }: Container,
  name: string,
): Origin | undefined {
  const own = env?.findLast((one) => one.name === name);
  const { secretKeyRef, configMapKeyRef } = own?.valueFrom ?? {};
  const sources = own
    ? [{ secretRef: secretKeyRef, configMapRef: configMapKeyRef, key: (secretKeyRef ?? configMapKeyRef)?.key ?? '' }]
    : envFrom.map((one) => ({ ...one, key: name.slice(one.prefix?.length) }));
  return sources
    .flatMap(({ secretRef, configMapRef, key }) => {
      const object = objects.get(
        secretRef ? 'Secret' : 'ConfigMap',
        pod.object.metadata.namespace,
        (secretRef ?? configMapRef)?.name ?? '',
      );
      return object && (object.stringData?.[key] ?? object.data?.[key]) !== undefined ? { object, key } : [];
    })
    .at(-1);
}
