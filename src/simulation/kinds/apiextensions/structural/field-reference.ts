import { additionalSchema, type JsonSchema, propertyOf } from './schema.ts';

/** The schema at a path such as `.spec.replicas`, or the reason why the path is invalid. */
type FieldReference = { readonly schema: JsonSchema; readonly root: string } | { readonly problem: string };

const token = /'(?:[^'\\]|\\.)*'|[.[\]]|[^.[\]']+/g;

/** Source: kubernetes v1.32 staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go, ValidFieldPath. */
export function fieldReference(jsonPath: string, schema: JsonSchema, allowBrackets = true): FieldReference {
  const tokens = jsonPath.match(token) ?? [];
  let [found, root]: [JsonSchema, string] = [schema, ''];
  for (let i = 0; i < tokens.length;) {
    const step = stepAt(tokens, i, allowBrackets);
    if ('problem' in step) return step;
    const next = found.properties === undefined ? additionalSchema(found) : propertyOf(found, step.name);
    if (next === undefined) return { problem: 'does not refer to a valid field' };
    [found, root] = [next, root || step.name];
    i += step.length;
  }
  return { schema: found, root };
}

function stepAt(
  tokens: readonly string[],
  i: number,
  allowBrackets: boolean,
): { readonly name: string; readonly length: number } | { readonly problem: string } {
  const [first, second, third] = [tokens[i], tokens[i + 1], tokens[i + 2]];
  if (first === '.')
    return second === undefined ? { problem: 'unexpected end of JSON path' } : { name: second, length: 2 };
  if (first !== '[') return { problem: `expected [ or . but got: ${first}` };
  if (!allowBrackets) return { problem: 'array notation is not allowed' };
  if (second === undefined) return { problem: 'unexpected end of JSON path' };
  if (!/^'.*'$/s.test(second)) return { problem: `expected single quoted string but got ${second}` };
  if (third === undefined) return { problem: 'unexpected end of JSON path' };
  return third === ']'
    ? { name: second.slice(1, -1).replace(/\\(.)/g, '$1'), length: 3 }
    : { problem: `expected ] but got ${third}` };
}
