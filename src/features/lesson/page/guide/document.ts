import { isScored, type TextBlock } from '../../logic/lesson.ts';
import { hasVerdictFirst } from '../../logic/verdict.ts';
import type { Failure } from '../../logic/playthrough.ts';
import { translate, type Language } from '../../../../app/i18n/index.ts';
import { compact, type Block, type GuideStep, type RichText } from '../../../../app/guide/document/model.ts';
import type { Player } from '../player/player.ts';
import type { Finish } from '../progress/progress.ts';
import { FilledText } from './text.ts';

/** The text of the step at `index`, with the values as they were when it was reached. */
export const textAt = ({ lesson, visits }: Player, index: number, language: Language): FilledText =>
  new FilledText(lesson, index, language, (visits[index] ?? visits.at(-1))?.values);

/** The step at `index` without its controls. `render` can replace a block of its body. */
export function stepText(
  player: Player,
  index: number,
  language: Language,
  render: (block: TextBlock) => Block | undefined,
): GuideStep {
  const text = textAt(player, index, language);
  const verdict = hasVerdictFirst(player.lesson, index) ? [] : revelation(player, index, language);
  const blocks = [...verdict, ...text.step.blocks.map((block) => render(block) ?? text.block(block))];
  const remark = text.step.remarks[player.visits[index]?.remark ?? -1];
  if (remark) blocks.push({ kind: 'paragraph', text: text.inline(remark) });
  return { id: String(index), title: text.title, blocks: [...blocks, ...distantAnswer(player, index, language)] };
}

/** The verdict that is shown by itself before the step at `index`, if the learner made that prediction. */
export function verdictBefore(player: Player, index: number, language: Language): GuideStep | undefined {
  const blocks = hasVerdictFirst(player.lesson, index) ? revelation(player, index, language) : [];
  const title = translate('lesson', language)('predictionResult');
  return blocks.length > 0 ? { id: `${index} verdict`, title, blocks, isResult: true } : undefined;
}

function chosenAt(player: Player, index: number, language: Language) {
  const step = player.lesson.steps[index]!;
  const answer = player.state.getState().answers[step.id] ?? -1;
  const text = textAt(player, index, language);
  const chosen = text.step.choices[answer];
  const why = chosen?.why && text.inline(chosen.why);
  const right = text.step.choices[step.choices!.findIndex(({ correct }) => correct)]!;
  return (
    chosen && {
      question: text.plain(text.step.title),
      answer: text.plain(right.text),
      choice: text.plain(chosen.text),
      why,
      reason: right.why ? text.inline(right.why) : [],
      correct: step.choices![answer]!.correct === true,
    }
  );
}

/** After this many steps, the learner needs to be reminded of a prediction. */
const DISTANT = 3;

/** Says when a prediction's answer is several steps away, because silence would be taken for agreement. */
function distantAnswer({ lesson: { steps } }: Player, index: number, language: Language): Block[] {
  const revealed = steps.findIndex(({ reveal }) => reveal === steps[index]!.id);
  if (revealed - index < DISTANT) return [];
  return [{ kind: 'note', text: translate('lesson', language)('predictedLater', { step: revealed + 1 }) }];
}

/** Whether the prediction that this step reveals was right. Within the step, its own text explains the correct choice. */
function revelation(player: Player, index: number, language: Language): Block[] {
  const t = translate('lesson', language);
  const { steps } = player.lesson;
  const predicted = steps.findIndex(({ id }) => id === steps[index]!.reveal);
  const chosen = predicted < 0 ? undefined : chosenAt(player, predicted, language);
  if (!chosen) return [];
  const { correct, question, choice, answer, why, reason } = chosen;
  const solution = { text: t('predictedAnswer', { answer }), bold: true };
  const isAlone = hasVerdictFirst(player.lesson, index);
  return compact<Block>(
    index - predicted > DISTANT && {
      kind: 'paragraph',
      text: [{ text: t('predictedQuestion', { question }), italic: true }],
    },
    { kind: 'verdict', correct, text: correct ? t('predictedRight') : t('predictedWrong', { choice }) },
    // `why` is about the learner's choice, and would be misread after the correct one.
    !correct && !isAlone && { kind: 'note', text: [...(why ? [...why, { text: ' ' }] : []), solution] },
    !correct && isAlone && why && { kind: 'paragraph', text: why },
    isAlone && { kind: 'paragraph', text: [solution, { text: ' ' }, ...reason] },
  );
}

/** What the lesson says about a condition that doesn't hold, or else `fallback`. */
export const diagnosisOf = (player: Player, failure: Failure, language: Language, fallback: string): RichText =>
  new FilledText(player.lesson, failure.step, language, player.visits.at(-1)?.values).otherwise(failure) ?? fallback;

/** How many questions the learner got right. The progress file has this count, but the page doesn't show it. */
export function scoreOf({ lesson, state }: Player): Finish {
  const { answers } = state.getState();
  const results = lesson.steps.flatMap((step) =>
    isScored(step) && step.id in answers ? [step.choices![answers[step.id]!]?.correct] : [],
  );
  return { right: results.filter(Boolean).length, of: results.length };
}
