import { JsonPathSyntaxError, parseTemplate as parse, type Piece } from '../../../apimachinery/jsonpath/parse.ts';
import { fail } from '../errors.ts';

/** Parses a template, failing with kubectl's error message if it's invalid. */
export function parseTemplate(template: string): readonly Piece[] {
  try {
    return parse(template);
  } catch (error) {
    if (error instanceof JsonPathSyntaxError) return fail(error.message);
    throw error;
  }
}

/** Normalizes `{.a.b}`, `.a.b` and `a.b` to the same expression. Source: kubectl cmd/get, RelaxedJSONPathExpression. */
export function relaxed(expression: string): string {
  if (expression === '') return expression;
  const match = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(expression);
  if (!match)
    fail(`unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'`);
  return `{.${match[1] ?? match[2]}}`;
}
