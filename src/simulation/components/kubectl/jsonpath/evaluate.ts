import { walk } from '../../../apimachinery/jsonpath/walk.ts';
import { parseTemplate, relaxed } from './parse.ts';

export { JsonPathError, orderOf } from '../../../apimachinery/jsonpath/walk.ts';
export { printTemplate, printValue } from './print.ts';

/** All values at a relaxed path such as `.metadata.name`. */
export function valuesAt(expression: string, root: unknown): unknown[] {
  const pieces = parseTemplate(relaxed(expression));
  return pieces.flatMap((piece) => (piece.type === 'path' ? walk(piece.steps, [root], root) : []));
}
