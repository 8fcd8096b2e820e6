import type { KubeObject } from '../../apimachinery/meta.ts';
import { decodeBase64, encodeBase64 } from '../../kinds/base64.ts';
import { isKind } from './objects.ts';

export const PLACEHOLDER = 'placeholder';

/** Shorter values, such as `true` or a port, also occur in annotations by chance. */
const MIN_COPY_LENGTH = 6;

/** The API server checks that these keys hold JSON. */
const JSON_VALUES: ReadonlyMap<string, string> = new Map([
  ['.dockerconfigjson', '{"auths":{}}'],
  ['.dockercfg', '{}'],
]);

/** Controllers delete Secrets of these types if their values don't match the cluster. */
const CLUSTER_TYPES: readonly unknown[] = ['kubernetes.io/service-account-token', 'bootstrap.kubernetes.io/token'];

const entriesOf = (value: unknown): [string, unknown][] =>
  typeof value === 'object' && value !== null ? Object.entries(value) : [];

/**
 * Replaces the values of every Secret, and their copies in any object's annotations, in place. Runs before validation,
 * so that no error message can quote a value. Returns the number of Secrets.
 */
export function replaceSecrets(objects: readonly KubeObject[]): number {
  const secrets = objects.filter((object) => isKind(object, 'Secret'));
  const values = new Set(secrets.flatMap(replaceValues));
  const copies = [...values].filter(({ length }) => length >= MIN_COPY_LENGTH).sort((a, b) => b.length - a.length);
  for (const object of objects) if (!isKind(object, 'CustomResourceDefinition')) cleanAnnotations(object, copies);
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

/** Tools such as kubectl and kapp keep a copy of the whole object in an annotation. */
const isObjectCopy = (value: string): boolean => /^\s*\{/.test(value) && /"(apiVersion|env|stringData)"/.test(value);

function cleanAnnotations(value: unknown, copies: readonly string[]): void {
  for (const [field, child] of entriesOf(value)) {
    if (field !== 'annotations') cleanAnnotations(child, copies);
    else
      for (const [key, text] of entriesOf(child)) {
        if (typeof text !== 'string') continue;
        if (isObjectCopy(text)) Reflect.deleteProperty(child as object, key);
        else
          Reflect.set(
            child as object,
            key,
            copies.reduce((rest, copy) => rest.replaceAll(copy, PLACEHOLDER), text),
          );
      }
  }
}
