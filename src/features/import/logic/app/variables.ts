import type { Container } from 'kubernetes-types/core/v1.d.ts';
import { decodeBase64 } from '../../../../simulation/kinds/base64.ts';
import type { Inventory } from '../objects.ts';
import type { Workload } from './workloads.ts';

/** The objects of the files, or of a running cluster. */
export type Objects = Pick<Inventory, 'get' | 'ofKind'>;

/** Longer values are certificates or code, in characters. */
export const MAX_VALUE_LENGTH = 2_000;

export function dataOf(
  inventory: Objects,
  { object }: Pick<Workload, 'object'>,
  kind: string,
  name = '',
): Map<string, string> {
  const { data, stringData } = inventory.get(kind, object.metadata.namespace, name) ?? ({} as Record<string, never>);
  const decode = kind === 'Secret' ? decodeBase64 : String;
  const stored = Object.entries<string>(data ?? {}).map(([key, value]) => [key, decode(value ?? '')] as const);
  return new Map([...stored, ...Object.entries<string>(stringData ?? {})]);
}

/** A container's variables, as far as they're known before its pod exists. */
export function variablesOf(
  inventory: Objects,
  workload: Pick<Workload, 'object'>,
  container: Container,
  expand: (text: string, variables: ReadonlyMap<string, string>) => string,
): Map<string, string> {
  const variables = new Map<string, string>();
  const set = (name: string, value = ''): void => void variables.set(name, value.slice(0, MAX_VALUE_LENGTH));
  const read = (secret?: { name?: string }, configMap?: { name?: string }): Map<string, string> =>
    dataOf(inventory, workload, secret ? 'Secret' : 'ConfigMap', (secret ?? configMap)?.name);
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
