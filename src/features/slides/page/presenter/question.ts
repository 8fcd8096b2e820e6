import { audienceSlide, explanationOf } from '../../../../protocol/teaching/slide-audience.ts';
import { letterOf } from '../../../../app/guide/document/model.ts';
import { translate } from '../../../../app/i18n/index.ts';
import type { Store } from '../../../../app/state/index.ts';
import { askedPoll, nextStepOf, pollOf, roundsOf, turnoutText } from '../votes.ts';
import type { NotedQuestion } from './channel.ts';

/** The question that the current slide asks or answers, with what the audience doesn't see yet. */
export function notedQuestion(store: Store): NotedQuestion | undefined {
  const { slides, state } = store.deck;
  const visible = audienceSlide(slides, state.getState().at, false);
  const question = visible?.question ?? visible?.revealed;
  if (!question) return undefined;
  const [slide, poll, rounds] = [slides[question.at]!, askedPoll(store), roundsOf(pollOf(question))];
  const votes = poll?.round === 2 ? [poll.firstCounts, poll.counts] : rounds;
  return {
    choices: question.choices.map((text, at) => ({
      text: `${letterOf(at)}. ${text}`,
      isCorrect: at === slide.right,
      why: explanationOf(slide, at) ?? '',
      votes: votes.map((counts) => counts?.[at] ?? 0).join(' → '),
    })),
    vote: poll && {
      turnout: turnoutText(poll, store.settings.getState().language),
      action: rounds.length > 0 ? translate('slides')(`vote.${nextStepOf(poll)}`) : undefined,
    },
  };
}
