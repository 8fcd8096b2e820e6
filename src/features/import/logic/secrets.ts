import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { isKind } from '../../../simulation/cluster/commands/import-objects.ts';
import { decodeBase64, encodeBase64 } from '../../../simulation/kinds/base64.ts';

export const PLACEHOLDER = 'placeholder';

/** Shorter values, such as `true` or a port, also occur by chance. */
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
 * Replaces the values of every Secret, and their copies in annotations, ConfigMaps, commands and environments, in place. Runs before validation,
 * so that no error message can quote a value. Returns the number of Secrets.
 *
 * A value that is part of one of `publicNames`, such as `postgres`, is also a host, a program or a directory. Its copies
 * are replaced only where they're credentials.
 */
export function replaceSecrets(objects: readonly KubeObject[], publicNames: readonly string[] = []): number {
  const secrets = objects.filter((object) => isKind(object, 'Secret'));
  const values = new Set(secrets.flatMap(replaceValues));
  const replace = replacerOf(
    [...values].flatMap((value) => [value, JSON.stringify(value).slice(1, -1)]),
    publicNames,
  );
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

/** Tools such as kubectl and kapp keep a copy of the whole object in an annotation. */
const isObjectCopy = (value: string): boolean => /^\s*\{/.test(value) && /"(apiVersion|env|stringData)"/.test(value);

/** `label` is the text's key, or the argument before it. */
type Replace = (text: string, label: string) => string;

const BEFORE_CREDENTIAL =
  /((pass\w*|pwd?|secret|token|key|auth|user( id|_?name)?|role|owner|_db|database|(db|database)_?name)["'=:\s]+|\s-[upad]["'\s]*|identified by\W+)$/i;
const CONTEXT_LENGTH = 200;

/** Whether the text between these two is a password, a user or a database's name. */
const isCredential = (before: string, after: string): boolean =>
  /^[^\s/]*@/.test(after) ||
  /@[^\s/]+\/$/.test(before) ||
  (BEFORE_CREDENTIAL.test(before) && !/^\w*:[/\d]/.test(after));

/** Looks values up by their first characters, so that the cost doesn't grow with the number of Secrets. */
function replacerOf(values: readonly string[], publicNames: readonly string[]): Replace {
  const byStart = new Map<string, string[]>();
  for (const value of values.filter(({ length }) => length >= MIN_COPY_LENGTH).sort((a, b) => b.length - a.length)) {
    const start = value.slice(0, MIN_COPY_LENGTH);
    byStart.set(start, [...(byStart.get(start) ?? []), value]);
  }
  return (text, label) => {
    let [result, from] = ['', 0];
    for (let at = 0; byStart.size > 0 && at < text.length; at++) {
      const copy = byStart.get(text.slice(at, at + MIN_COPY_LENGTH))?.find((value) => text.startsWith(value, at));
      if (copy === undefined) continue;
      const before = ` ${label} ${text.slice(Math.max(0, at - CONTEXT_LENGTH), at)}`;
      const after = text.slice(at + copy.length, at + copy.length + CONTEXT_LENGTH);
      if (publicNames.some((name) => name.includes(copy)) && !isCredential(before, after)) continue;
      result += text.slice(from, at) + PLACEHOLDER;
      from = at + copy.length;
      at = from - 1;
    }
    return result + text.slice(from);
  };
}

function replaceIn(texts: unknown, replace: Replace): void {
  for (const [key, text] of entriesOf(texts))
    if (typeof text === 'string')
      Reflect.set(texts as object, key, replace(text, Array.isArray(texts) ? String(texts[Number(key) - 1]) : key));
}

/** Names and labels are left alone, because objects refer to each other by them. */
function replaceCopies(value: unknown, replace: Replace): void {
  for (const [field, child] of entriesOf(value)) {
    if (field === 'annotations')
      for (const [key, text] of entriesOf(child))
        if (isObjectCopy(String(text))) Reflect.deleteProperty(child as object, key);
    if (field === 'annotations' || field === 'command' || field === 'args') replaceIn(child, replace);
    else if (field === 'value' && typeof child === 'string' && 'name' in (value as object))
      Reflect.set(value as object, field, replace(child, String(Reflect.get(value as object, 'name'))));
    else replaceCopies(child, replace);
  }
}
