import type { OwnBookmark } from '../../../protocol/index.ts';
import { explanationOf } from '../../../protocol/teaching/slide-audience.ts';

/** A slide's fields for these explanations, of which there is one for each choice. */
export const explanationFields = (all: readonly (string | undefined)[], right: number | undefined) => ({
  why: all[right ?? -1],
  whyNot: all.map((why = '', index) => (index === right ? '' : why)),
});

/** The explanation of each of a slide's choices. */
export const explanationsOn = (slide: OwnBookmark): (string | undefined)[] =>
  (slide.choices ?? []).map((_, index) => explanationOf(slide, index));

/**
 * The explanation of each choice after an edit. It follows a choice that was moved or reworded. `earlier` has those of
 * choices that were cut and may be pasted again.
 */
export function explanationsAfterEdit(
  slide: OwnBookmark,
  choices: readonly string[],
  earlier: ReadonlyMap<string, string | undefined>,
): (string | undefined)[] {
  const { choices: before = [] } = slide;
  const isReworded = choices.length === before.length && choices.filter((one, at) => one !== before[at]).length <= 1;
  if (isReworded) return explanationsOn(slide);
  return choices.map((one) => (before.includes(one) ? explanationOf(slide, before.indexOf(one)) : earlier.get(one)));
}
