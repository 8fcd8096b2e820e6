import { decodeBase64, encodeBase64 } from '../../../simulation/apimachinery/base64.ts';
import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { isKind } from '../../../simulation/cluster/commands/import-objects.ts';
import { entriesOf, JSON_VALUES, PLACEHOLDER, replaceCopies, replaceIn, replacerOf } from './secret-copies.ts';

/** Controllers delete Secrets of these types if their values don't match the cluster. */
export const CLUSTER_TYPES: readonly unknown[] = [
  'kubernetes.io/service-account-token',
  'bootstrap.kubernetes.io/token',
];

/**
 * Replaces the values of every Secret, and their copies in annotations, ConfigMaps, commands and environments, in place. Runs before validation,
 * so that no error message can quote a value. Returns the number of Secrets.
 */
export function replaceSecrets(objects: readonly KubeObject[]): number {
  const secrets = objects.filter((object) => isKind(object, 'Secret'));
  const values = new Set(secrets.flatMap(replaceValues));
  const replace = replacerOf([...values].flatMap((value) => [value, JSON.stringify(value).slice(1, -1)]));
  for (const object of objects) {
    if (isKind(object, 'ConfigMap')) replaceIn(object.data, replace);
    if (!isKind(object, 'CustomResourceDefinition')) replaceCopies(object, replace);
  }
  return secrets.length;
}

/** Returns the old values, both plain and in base64. */
function replaceValues(secret: KubeObject): string[] {
  const [encoded, plain] = [entriesOf(secret.data), entriesOf(secret.stringData)];
  const keys = [...encoded, ...plain].map(([key]) => key);
  const { apiVersion, kind, metadata, type, immutable } = secret;
  const { annotations: _, ...kept } = metadata;
  for (const field of Object.keys(secret)) Reflect.deleteProperty(secret, field);
  Object.assign(secret, {
    apiVersion,
    kind,
    metadata: kept,
    type: CLUSTER_TYPES.includes(type) ? 'Opaque' : type,
    immutable,
    data: Object.fromEntries(keys.map((key) => [key, encodeBase64(JSON_VALUES.get(key) ?? PLACEHOLDER)])),
  });
  return [
    ...encoded.flatMap(([, value]) => [String(value), decodeBase64(String(value)).trim()]),
    ...plain.flatMap(([, value]) => [String(value).trim(), encodeBase64(String(value))]),
  ];
}
