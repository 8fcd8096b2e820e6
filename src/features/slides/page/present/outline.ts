import type { OwnBookmark } from '../../../../protocol/index.ts';
import { translate } from '../../../../app/i18n/index.ts';
import { inlineOf } from '../../../lesson/logic/index.ts';

/** Each slide's title as plain text. The audience may see it, so an answer is left out until it has been shown. */
export function outlineOf(slides: readonly OwnBookmark[], seen: ReadonlySet<string>): string[] {
  return slides.map(({ name, reveal }, index) => {
    const asked = reveal === undefined ? -1 : slides.slice(0, index).findLastIndex(({ predict }) => predict === reveal);
    if (!seen.has(name) && asked >= 0) return translate('present')('answerTo', { number: asked + 1 });
    return inlineOf(name)
      .map(({ text }) => text)
      .join('');
  });
}
