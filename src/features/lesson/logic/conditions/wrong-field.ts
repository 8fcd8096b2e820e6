import type { Reading } from './view.ts';

const COMPARISON = /^self((?:\.\w+|\[\d+\]|\['[^']+'\])+) *== *(?:'([^'\\]*)'|"([^"\\]*)"|(\d+|true|false))$/;

/** The operands of a CEL expression's outermost `&&`. There are none if its outermost operator is `||` or `? :`. */
function operandsOf(cel: string): string[] {
  const operands = [''];
  let depth = 0;
  for (const [token] of cel.matchAll(/'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|&&|\|\||\.\?|\w+|./gs)) {
    if ('([{'.includes(token)) depth++;
    if (')]}'.includes(token)) depth--;
    if (depth === 0 && (token === '||' || token === '?')) return [];
    if (depth === 0 && token === '&&') operands.push('');
    else operands[operands.length - 1] += token;
  }
  return operands;
}

/** The first required comparison of the form `self.PATH == LITERAL` that an object fails. */
export function wrongField(cel: string, object: object): Reading['wrongField'] {
  for (const operand of operandsOf(cel)) {
    const [, path, ...literals] = COMPARISON.exec(operand.trim()) ?? [];
    if (path === undefined) continue;
    const value = [...path.matchAll(/'([^']+)'|\w+/g)].reduce<unknown>(
      (parent, [name, quoted]) => (parent as Readonly<Record<string, unknown>> | undefined)?.[quoted ?? name],
      object,
    );
    const [expected, found] = [literals.join(''), typeof value === 'string' ? value : (JSON.stringify(value) ?? '')];
    if (expected !== found) return { path, expected, found };
  }
  return undefined;
}
