// Finds and replaces the copies of Secret values. The page runs this too, so it must not import the simulation's kinds.

import { groupBy } from '../../../protocol/collections.ts';

export const PLACEHOLDER = 'placeholder';

/** Shorter values, such as `true` or a port, also occur by chance. */
export const MIN_COPY_LENGTH = 6;

/** The API server checks that these keys hold JSON. */
export const JSON_VALUES: ReadonlyMap<string, string> = new Map([
  ['.dockerconfigjson', '{"auths":{}}'],
  ['.dockercfg', '{}'],
]);

export const entriesOf = (value: unknown): [string, unknown][] =>
  typeof value === 'object' && value !== null ? Object.entries(value) : [];

/** Tools such as kubectl and kapp keep a copy of the whole object in an annotation. */
const isObjectCopy = (value: string): boolean => /^\s*\{/.test(value) && /"(apiVersion|env|stringData)"/.test(value);

/** `label` is the text's key, or the argument before it. */
export type Replace = (text: string, label: string) => string;

const BEFORE_CREDENTIAL =
  /((pass\w*|pwd?|secret|token|key|auth|user( id|_?name)?|role|owner|_db|database|(db|database)_?name)["'=:\s]+|\s-[upad]["'\s]*|identified by\W+)$/i;
const CONTEXT_LENGTH = 200;

/** Whether the text between these two is a password, a user or a database's name. */
const isCredential = (before: string, after: string): boolean =>
  /^[^\s/]*@/.test(after) ||
  /@[^\s/]+\/$/.test(before) ||
  (BEFORE_CREDENTIAL.test(before) && !/^\w*:[/\d]/.test(after));

/**
 * Looks values up by their first characters, so that the cost doesn't grow with the number of Secrets. A value that is
 * part of one of `publicNames`, such as `postgres`, is also a host, a program or a directory. Its copies are replaced
 * only where they're credentials.
 */
export function replacerOf(values: readonly string[], publicNames: readonly string[] = []): Replace {
  const longestFirst = values.filter(({ length }) => length >= MIN_COPY_LENGTH).sort((a, b) => b.length - a.length);
  const byStart = groupBy(longestFirst, (value) => value.slice(0, MIN_COPY_LENGTH));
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

export function replaceIn(texts: unknown, replace: Replace): void {
  for (const [key, text] of entriesOf(texts))
    if (typeof text === 'string')
      Reflect.set(texts as object, key, replace(text, Array.isArray(texts) ? String(texts[Number(key) - 1]) : key));
}

/** Names and labels are left alone, because objects refer to each other by them. */
export function replaceCopies(value: unknown, replace: Replace): void {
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
