import type { Piece } from '../../../apimachinery/jsonpath/parse.ts';
import { JsonPathError, walk } from '../../../apimachinery/jsonpath/walk.ts';
import { goJson } from '../printers/json.ts';

/** Renders a template for an object. Missing fields print nothing. Source: client-go util/jsonpath, Execute. */
export function printTemplate(pieces: readonly Piece[], root: unknown, strict = false): string {
  return pieces.map((piece) => printPiece(piece, root, root, strict)).join('');
}

function printPiece(piece: Piece, current: unknown, root: unknown, strict: boolean): string {
  if (piece.type === 'text') return piece.text;
  if (piece.type === 'mistake') throw new JsonPathError(piece.text);
  const values = walk(piece.steps, [current], root, strict);
  if (piece.type === 'path') return values.map(printValue).join(' ');
  return [...values, ...(piece.open ? [current] : [])]
    .map((value) => piece.body.map((inner) => printPiece(inner, value, root, strict)).join(''))
    .join('');
}

/** Text as it is, everything else as JSON. */
export function printValue(value: unknown): string {
  if (value === null || value === undefined) return '';
  return typeof value === 'string' ? value : goJson(value);
}
