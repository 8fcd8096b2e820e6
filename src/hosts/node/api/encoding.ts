import { memoized } from '../../../protocol/collections.ts';
import { goEscaped, inGoOrder, isCustomKind, mapTimestamps } from '../../../simulation/cluster/api.ts';
import { markInstant } from './wall-clock.ts';

interface Encodable {
  readonly kind?: unknown;
  readonly apiVersion?: unknown;
  readonly metadata?: Readonly<Record<string, unknown>>;
  readonly items?: readonly unknown[];
  readonly rows?: readonly Row[];
}

interface Row {
  readonly cells: unknown;
  readonly object?: unknown;
}

/** Size of each generation of the JSON cache. When the young one is full, it replaces the old one. */
const MOST_TEXTS = 20_000;
let young = new Map<object, string>();
let old = new Map<object, string>();

/**
 * Serializes an object like the real API server, in Go struct field order, with timestamps marked for `WallClock`.
 * Stored objects are immutable, so the result is cached.
 */
export function encode(object: unknown): string {
  const { metadata, items, rows } = (object ?? {}) as Encodable;
  if (typeof metadata !== 'object') return written(object);
  if (metadata.resourceVersion === undefined || metadata.uid === undefined) {
    if (Array.isArray(items)) return encodeList(object as Encodable, items);
    if (Array.isArray(rows)) return withList(object as Encodable, 'rows', rows.map(encodeRow));
    return writtenObject(object as object);
  }
  // A table shows the same metadata in a new object each time.
  const key = (object as Encodable).kind === 'PartialObjectMetadata' ? metadata : (object as object);
  return young.get(key) ?? old.get(key) ?? remember(key, writtenObject(object as object));
}

const written = (value: unknown): string => goEscaped(JSON.stringify(value));
const writtenObject = (object: object): string => written(inGoOrder(mapTimestamps(object, markInstant)));

/**
 * Items in lists of built-in types omit `kind` and `apiVersion`. Custom resource lists keep them and sort keys by name.
 */
function encodeList(list: Encodable, items: readonly unknown[]): string {
  const { kind, apiVersion, metadata } = list as { kind: string; apiVersion: string; metadata: object };
  const texts = items.map(encode);
  if (!isCustomKind(apiVersion, kind.slice(0, -'List'.length)))
    return withList(
      list,
      'items',
      texts.map((text) => text.replace(/^\{"kind":"\w*","apiVersion":"[^"]*",/, '{')),
    );
  return `{"apiVersion":"${apiVersion}","items":[${texts.join(',')}],"kind":"${kind}","metadata":${written({ continue: '', ...metadata })}}`;
}

function remember(object: object, text: string): string {
  if (young.size >= MOST_TEXTS) [old, young] = [young, new Map()];
  young.set(object, text);
  return text;
}

function encodeRow({ cells, object }: Row): string {
  return object === undefined
    ? `{"cells":${written(cells)}}`
    : `{"cells":${written(cells)},"object":${encode(object)}}`;
}

/** Serializes a list or table whose entries are already serialized. */
function withList(whole: Encodable, field: 'items' | 'rows', texts: readonly string[]): string {
  const { [field]: _, ...rest } = whole;
  const head = JSON.stringify(rest);
  return `${head.slice(0, -1)}${head === '{}' ? '' : ','}"${field}":[${texts.join(',')}]}`;
}

/** Serializes one line of a watch. Watchers share event objects, so the result is cached. */
export const encodeEvent = memoized(
  (event: { readonly type: string; readonly object: unknown }): string =>
    `{"type":"${event.type}","object":${encode(event.object)}}\n`,
);
