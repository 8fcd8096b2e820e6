import { YamlError } from './error.ts';
import type { YamlNode } from './nodes.ts';
import { parseYaml } from './parser.ts';

export interface Position {
  /** Both count from 1. */
  readonly line: number;
  readonly column: number;
}

/** Returns an offset's line and column. Offsets in trailing whitespace map to the end of the last word. */
export function positionAt(text: string, offset: number): Position {
  const before = text.slice(0, Math.min(offset, text.trimEnd().length));
  return { line: before.split('\n').length, column: before.length - before.lastIndexOf('\n') };
}

/** Returns the offset at which a line starts. Lines count from 1. */
export const lineStart = (text: string, line: number): number =>
  text
    .split('\n')
    .slice(0, line - 1)
    .reduce((sum, row) => sum + row.length + 1, 0);

/** A range in a text, from the offset of its first character to the offset after its last. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/**
 * Splits a path such as `spec.containers[0].image` into steps. A name in brackets, as in `labels[a.b]`, is one step.
 */
export const stepsOf = (field: string): string[] =>
  [...field.matchAll(/\[([^\]]*)\]|([^.[\]]+)/g)].map(([, bracket, name]) => bracket ?? name!);

/** Returns the range of the deepest step that exists, so a missing field is shown at its parent. */
export function rangeOf(root: YamlNode, steps: readonly string[]): Range {
  let node: YamlNode | undefined = root;
  let range = rangeAt(root);
  for (const step of steps) {
    const next = child(node, step);
    if (next === undefined) break;
    range = next.range;
    node = next.value;
  }
  return range;
}

const rangeAt = ({ start, end }: YamlNode): Range => ({ from: start, to: end });

function child(
  node: YamlNode | undefined,
  step: string,
): { readonly value: YamlNode; readonly range: Range } | undefined {
  if (node?.kind === 'alias') return undefined;
  if (node?.kind === 'sequence') {
    const item = node.items[Number(step)];
    return item && { value: item, range: rangeAt(item) };
  }
  if (node?.kind !== 'mapping') return undefined;
  const pair = node.pairs.findLast(([key]) => key.kind === 'scalar' && key.text === step);
  return pair && { value: pair[1], range: { from: pair[0].start, to: Math.max(pair[0].end, pair[1].end) } };
}

/**
 * Returns the position of a field such as `spec.containers[0].image`, or of its closest existing parent. Returns
 * undefined for invalid YAML.
 */
export function positionOf(text: string, field: string): Position | undefined {
  try {
    const root = parseYaml(text);
    return root && positionAt(text, rangeOf(root, stepsOf(field)).from);
  } catch (error) {
    if (error instanceof YamlError) return undefined;
    throw error;
  }
}
