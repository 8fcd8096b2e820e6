import { YamlError } from './error.ts';
import { nameOfKey } from './key-names.ts';
import type { MappingNode, YamlNode } from './nodes.ts';
import { parseYaml } from './parser.ts';
import { isMerge } from './values.ts';

/** A key and value that a later pair of the same map replaces. `steps` lead to the key, and end with its name. */
export interface RepeatedKey extends Record<'discarded' | 'kept', MappingNode['pairs'][number]> {
  readonly steps: readonly string[];
}

function repeatsUnder(node: YamlNode | undefined, parents: readonly string[]): RepeatedKey[] {
  if (node?.kind === 'sequence') return node.items.flatMap((item, at) => repeatsUnder(item, [...parents, `${at}`]));
  if (node?.kind !== 'mapping') return [];
  const names = node.pairs.map((pair) => nameOfKey(...pair));
  const last = new Map(node.pairs.map((pair, at) => [names[at], pair]));
  return node.pairs.flatMap((pair, at) => {
    const [steps, kept] = [[...parents, names[at]!], last.get(names[at])!];
    const inner = repeatsUnder(pair[1], steps);
    return kept === pair || isMerge(pair[0]) ? inner : [{ steps, discarded: pair, kept }, ...inner];
  });
}

/** Finds the repeated keys of a text's first document, in order. Invalid YAML has none. */
export function repeatedKeysIn(text: string): RepeatedKey[] {
  try {
    return repeatsUnder(parseYaml(text), []);
  } catch (error) {
    if (error instanceof YamlError) return [];
    throw error;
  }
}
