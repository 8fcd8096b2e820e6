import type { DeckView } from '../../../protocol/index.ts';
import { audienceSlide, type SlideQuestion } from '../../../protocol/teaching/slide-audience.ts';
import { checksumOf } from './checksum.ts';

/** The ID of a question's poll. Every page of a class derives the same one. */
export const pollIdOf = ({ at, name, choices }: SlideQuestion): string =>
  `slide-${at}-${checksumOf(JSON.stringify([name, choices]))}`;

/** The polls of the current slide: the one that takes answers, and those whose results are shown. */
export interface SlidePolls {
  readonly asked: SlideQuestion | undefined;
  readonly revealed: readonly SlideQuestion[];
}

/** A prediction takes answers until a later slide reveals it. */
export function pollsOf({ slides, at, open }: Omit<DeckView, 'count'>): SlidePolls {
  const { question, revealed } = audienceSlide(slides, at, open) ?? {};
  const isAsked = !open || (slides[at]?.predict !== undefined && question?.right === undefined);
  const isPoll = (one: SlideQuestion | undefined): one is SlideQuestion => one !== undefined && one.choices.length > 1;
  return {
    asked: isAsked && isPoll(question) ? question : undefined,
    revealed: [revealed, isAsked ? undefined : question].filter(isPoll),
  };
}
