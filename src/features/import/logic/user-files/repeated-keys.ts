import type { Mistake } from '../../../../diagnosis/model.ts';
import { shortLabel } from '../../../../diagnosis/words.ts';
import { memoized } from '../../../../protocol/collections.ts';
import { deepEqual } from '../../../../simulation/apimachinery/equality.ts';
import { positionAt, valueOf, type YamlNode } from '../../../../yaml/index.ts';
import { repeatedKeysIn } from '../../../../yaml/repeated-keys.ts';
import { decodeAll } from '../read.ts';
import { type ImportFile, mentionsObjects } from '../types.ts';
import { outlineOf } from './outline.ts';

/** A document's further repeats are reported once these are fixed. Those that lose a value come first. */
const MAX_REPEATS = 20;
const SETTINGS = /(^|[/\\])(kustomization\.ya?ml|Kustomization|values\.yaml)$/;
/** A chart's output keeps the repeats of these files. */
const RENDERED_AS_TEXT = /(^|[/\\])(templates|crds)[/\\]|\.(md|txt|tgz)$/;
const cachedValueOf = memoized<YamlNode, unknown>(valueOf);

const mistakesIn = ({ path, text }: ImportFile): Mistake[] =>
  decodeAll(text).flatMap(({ document, ...read }) => {
    const repeats = ('error' in read ? [] : repeatedKeysIn(document.text))
      .map((one) => ({ ...one, isSame: deepEqual(valueOf(one.discarded[1]), cachedValueOf(one.kept[1])) }))
      .sort((a, b) => Number(a.isSame) - Number(b.isSame));
    const outline = repeats.length > 0 ? outlineOf({ path, text: document.text }) : [];
    return repeats.slice(0, MAX_REPEATS).map(({ steps, kept, discarded, isSame }): Mistake => {
      const entry = outline.find((one) => one.steps.every((step, at) => step === steps[at]));
      // A mistyped entry such as `{password:VALUE}` has a Secret's value in its key.
      const field = steps.slice(entry?.steps.length).map((step) => step.replace(/([:=\s])[^]+/, '$1…'));
      const sides = [kept, discarded].map(([{ start }]) => {
        const line = document.firstLine - 1 + positionAt(document.text, start).line;
        return { object: entry?.object, field, path, line, isAtLine: true };
      });
      const values = { name: field.at(-1), object: entry ? shortLabel(entry.object) : path };
      return { rule: 'repeatedKey', sides, values, ...(isSame && { variant: 'same', assumes: 'intent' }) };
    });
  });

/**
 * Reports each value that a repeated key discards in the files that were read. The first side is the key that is kept.
 * Rendering drops the repeats of a chart's values and of a kustomization's files, so those are found among `used`.
 */
export function repeatedKeyMistakes(read: readonly ImportFile[], used: readonly ImportFile[]): Mistake[] {
  const paths = new Set(read.map(({ path }) => path));
  const isSource = ({ path, text }: ImportFile): boolean =>
    !paths.has(path) && (SETTINGS.test(path) || (mentionsObjects(text) && !RENDERED_AS_TEXT.test(path)));
  return [...read, ...new Set(used.filter(isSource))].flatMap(mistakesIn);
}
