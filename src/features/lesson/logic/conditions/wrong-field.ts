import type { FoundField, Reading } from './view.ts';

const COMPARISON = /^self((?:\.\w+|\[\d+\]|\['[^']+'\])+) *== *(?:'([^'\\]*)'|"([^"\\]*)"|(\d+|true|false))$/;

/** The operands of a CEL expression's outermost `&&`. There are none if its outermost operator is `||` or `? :`. */
export function operandsOf(cel: string): string[] {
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

const valueAt = (object: unknown, path: string): unknown =>
  [...path.matchAll(/'([^']+)'|\w+/g)].reduce<unknown>(
    (parent, [name, quoted]) => (parent as Readonly<Record<string, unknown>> | undefined)?.[quoted ?? name],
    object,
  );

/** The first required comparison of the form `self.PATH == LITERAL` that an object fails. */
export function wrongField(cel: string, object: object): Reading['wrongField'] {
  for (const operand of operandsOf(cel)) {
    const [, path, ...literals] = COMPARISON.exec(operand.trim()) ?? [];
    if (path === undefined) continue;
    const value = valueAt(object, path);
    const [expected, found] = [literals.join(''), typeof value === 'string' ? value : (JSON.stringify(value) ?? '')];
    if (expected !== found) return { path, expected, found };
  }
  return undefined;
}

interface Field {
  readonly path: string;
  readonly value: unknown;
}

/** A string, or a variable with its fields and the variable of a macro such as `exists` that follows. */
const SELECTION =
  /'[^']*'|"[^"]*"|(?<![\w.?])(\w+)((?:\.\??\w+\b(?!\()|\[\??(?:\d+|'[^']+')\])*)(?:\.(?:all|exists|exists_one|filter|map)\((\w+),)?/g;

const select = ({ path, value }: Field, steps: string): Field => ({
  path: (path + steps).replace(/^\.|\?/g, ''),
  value: valueAt(value, steps),
});

/** The fields that a CEL expression reads of an object, as `self` or as one of the `items`. Its name is left out. */
export function fieldsRead(cel: string, object: object): FoundField[] {
  const root = [{ path: '', value: object }];
  const variables = new Map<string, readonly Field[]>([['self', root]]);
  const found = new Map<string, unknown>();
  for (const [, name = '', steps = '', element] of cel.matchAll(SELECTION)) {
    const elements: Field[] = name === 'items' ? [...root] : [];
    for (const field of variables.get(name)?.map((parent) => select(parent, steps)) ?? [])
      if (element && Array.isArray(field.value) && field.value.length > 0)
        elements.push(...field.value.map((_, index) => select(field, `[${index}]`)));
      else found.set(field.path, field.value ?? undefined);
    if (element) variables.set(element, elements);
  }
  return [...found]
    .filter(([path]) => path !== '' && path !== 'metadata.name')
    .map(([path, value]) => ({ path, value: typeof value === 'string' ? value : JSON.stringify(value) }));
}
