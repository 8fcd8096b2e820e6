import type { KubeObject } from '../../../apimachinery/meta.ts';
import { sha256Hex } from '../../../apimachinery/sha256.ts';
import { goJson } from '../printers/json.ts';

const LENGTH = 10;
/** Replaces vowels and vowel-like digits with consonants, so that a hash can't spell a word. */
const safe = new Map([
  ['0', 'g'],
  ['1', 'h'],
  ['3', 'k'],
  ['a', 'm'],
  ['e', 't'],
]);

/** Returns a ten-character hash of a ConfigMap's or Secret's contents. Source: kubectl pkg/util/hash. */
export function nameHash({ kind, metadata: { name }, data, binaryData, immutable, type }: KubeObject): string {
  const content = {
    kind,
    name,
    data: data ?? (kind === 'Secret' ? null : ''),
    ...(kind === 'Secret' ? { type: type ?? '' } : {}),
    ...(immutable === undefined ? {} : { immutable }),
    ...(binaryData && Object.keys(binaryData).length > 0 ? { binaryData } : {}),
  };
  const hex = sha256Hex(goJson(content));
  return [...hex.slice(0, LENGTH)].map((rune) => safe.get(rune) ?? rune).join('');
}

export const withNameHash = (object: KubeObject): KubeObject => ({
  ...object,
  metadata: { ...object.metadata, name: `${object.metadata.name}-${nameHash(object)}` },
});
