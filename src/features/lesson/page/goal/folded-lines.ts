import { depthOf } from '../../../../app/panels/editor/folded-blocks.ts';
import { placeAt } from '../../../../app/panels/editor/place.ts';
import type { Range } from '../../../../yaml/index.ts';
import { editedLines } from '../../logic/manifest/edited-lines.ts';

/** Finding each line's field takes quadratic time, so a longer text isn't folded. */
const MAX_LINES = 400;
/** About this many lines fit the editor on a laptop. */
const SHORT_LINES = 20;
/** A fold takes a row itself. */
const MIN_HIDDEN = 3;

interface Line extends Range {
  readonly text: string;
  /** Such as `.spec.template.metadata.`. */
  readonly path: string;
}

function linesOf(text: string): Line[] {
  return [...text.matchAll(/^.*$/gm)].map(({ 0: line, index }) => {
    const place = placeAt(text, index + line.length);
    const path = place ? `.${[...place.path, place.key].join('.')}.` : '';
    return { from: index, to: index + line.length, text: line, path };
  });
}

/**
 * The ranges of a manifest to fold. What stays is `kind`, the named fields, the lines that `original` doesn't have,
 * an empty last line, and the lines that contain any of these. With several objects, their names stay too. A short
 * `original` isn't folded, and neither is a text without any of the fields.
 */
export function foldedRanges(text: string, fields: readonly string[] | undefined, original: string): Range[] {
  if (!fields || original.split('\n').length <= SHORT_LINES || text.split('\n').length > MAX_LINES) return [];
  const lines = linesOf(text);
  const isNamed = ({ path }: Line): boolean => fields.some((field) => path.includes(`.${field}.`));
  if (!lines.some(isNamed)) return [];
  const edited = editedLines(text, original);
  const hasSeveral = /^---/m.test(text);
  const isShown = lines.map(
    (line, at) =>
      at === 0 ||
      line.from === text.length ||
      /^(kind:|---|\s*#)/.test(line.text) ||
      (hasSeveral && (line.path === '.metadata.name.' || line.text.startsWith('metadata:'))) ||
      edited[at] ||
      isNamed(line),
  );
  let depth = 0;
  for (let at = lines.length - 1; at >= 0; at--) {
    isShown[at] ||= depthOf(lines[at]!) < depth;
    if (isShown[at] && lines[at]!.text.trim() !== '') depth = depthOf(lines[at]!);
  }
  return lines.flatMap((line, at) => {
    if (!isShown[at] || isShown[at + 1] !== false) return [];
    const last = [...isShown, true].indexOf(true, at + 1) - 1;
    return last - at < MIN_HIDDEN ? [] : { from: line.to, to: lines[last]!.to };
  });
}
