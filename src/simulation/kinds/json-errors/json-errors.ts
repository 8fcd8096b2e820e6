import type { FieldError } from '../../apimachinery/field.ts';
import type { GoSource, GoText } from '../../apimachinery/go-format.ts';
import { goEscaped } from '../../apimachinery/json-escapes.ts';
import { unifiedHunks } from '../../apimachinery/unified-diff.ts';
import type { Release } from '../../versions/index.ts';
import { fromGoSyntax } from './go-syntax.ts';
import { internalValue } from './internal-value.ts';
import { reworded } from './reworded.ts';

/** Rewrites a validation error for a release with `JsonErrorValues`. */
export const inLaterWords = (error: FieldError, release: Release): FieldError =>
  reworded(withJsonValues(error, release), release);

/**
 * Source: responses of a real v1.34.3.
 * Differs: from v1.34 on, a few rare validation errors still show their value in Go syntax instead of JSON.
 */
function withJsonValues(error: FieldError, release: Release): FieldError {
  const { type, field, body, shown, diff } = error;
  const lines = (source: GoSource): string => `${goEscaped(JSON.stringify(internalValue(source, release), null, 1))}\n`;
  if (diff)
    return { type, field, body: body.replace(diff.text, () => unifiedHunks(lines(diff.before), lines(diff.after))) };
  return shown ? { type, field, body: body.replace(`: ${shown.text}`, () => `: ${jsonOf(shown, release)}`) } : error;
}

function jsonOf({ text, source }: GoText, release: Release): string {
  // Strings keep Go's quoting.
  if (!source && text.startsWith('"')) return text;
  const value = source ? internalValue(source, release) : fromGoSyntax(text);
  return value === undefined ? text : goEscaped(JSON.stringify(value));
}
