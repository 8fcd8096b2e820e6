import { getOrInsert } from '../../../protocol/collections.ts';
import { enums } from './generated/enums.ts';

/** The values that a field of a Go struct may have, sorted; undefined when it may have any. */
export function enumOf(struct: string, field: string): readonly string[] | undefined {
  return enumsOf(struct)?.get(field);
}

const parsed = new Map<string, ReadonlyMap<string, readonly string[]>>();

function enumsOf(struct: string): ReadonlyMap<string, readonly string[]> | undefined {
  const text = enums[struct];
  if (text === undefined) return undefined;
  return getOrInsert(parsed, struct, () => new Map(text.split(';').map(parseField)));
}

function parseField(text: string): [string, readonly string[]] {
  const colon = text.indexOf(':');
  return [text.slice(0, colon), text.slice(colon + 1).split('|')];
}
