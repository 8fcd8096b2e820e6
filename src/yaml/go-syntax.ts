import type { YamlNode } from './nodes.ts';
import { type Scalar, scalarOf } from './scalars.ts';

/** Formats a node as Go's `%#v` prints goyaml's value for it. Errors about invalid keys include this. */
export function goSyntax(node: YamlNode | undefined): string {
  if (node === undefined) return 'interface {}(nil)';
  if (node.kind === 'alias') return goSyntax(node.target);
  if (node.kind === 'scalar') return goScalar(scalarOf(node));
  if (node.kind === 'sequence') return `[]interface {}{${node.items.map(goSyntax).join(', ')}}`;
  const pairs = node.pairs.map(([key, value]) => `${goSyntax(key)}:${goSyntax(value)}`);
  return `map[interface {}]interface {}{${pairs.join(', ')}}`;
}

const goScalar = (value: Scalar): string =>
  value === null ? 'interface {}(nil)' : typeof value === 'string' ? JSON.stringify(value) : String(value);
