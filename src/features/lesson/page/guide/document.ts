import { isScored, isTask, type TextBlock } from '../../logic/lesson.ts';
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
  const step = player.lesson.steps[index]!;
  const verdict = revelation(player, index, language);
  // Under the heading of a new question or task, the verdict would seem to be about that.
  const asksMore = isTask(step) || step.choices !== undefined;
  const blocks = [...(asksMore ? [] : verdict), ...text.step.blocks.map((block) => render(block) ?? text.block(block))];
  const remark = text.step.remarks[player.visits[index]?.remark ?? -1];
  if (remark) blocks.push({ kind: 'paragraph', text: text.inline(remark) });
  return { id: String(index), title: text.title, blocks, ...(asksMore && { recap: verdict }) };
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
      correct: step.choices![answer]!.correct === true,
    }
  );
}

/** After this many steps, the learner needs to be reminded of a prediction. */
const DISTANT = 3;

/** After a prediction whose answer is several steps away, silence would be taken for agreement. */
function pendingPrediction(player: Player, index: number, language: Language): Block[] {
  const { steps } = player.lesson;
  const revealed = steps[index - 1]?.predict ? steps.findIndex(({ reveal }) => reveal === steps[index - 1]!.id) : -1;
  if (revealed - (index - 1) < DISTANT || !chosenAt(player, index - 1, language)) return [];
  return [{ kind: 'note', text: translate('lesson', language)('predictedLater', { step: revealed + 1 }) }];
}

/** Whether the prediction that this step reveals was right. The step's own text explains a correct one. */
function revelation(player: Player, index: number, language: Language): Block[] {
  const t = translate('lesson', language);
  const { steps } = player.lesson;
  const predicted = steps.findIndex(({ id }) => id === steps[index]!.reveal);
  const chosen = predicted < 0 ? undefined : chosenAt(player, predicted, language);
  if (!chosen) return pendingPrediction(player, index, language);
  const { correct, question, choice, answer, why } = chosen;
  return compact<Block>(
    index - predicted > DISTANT && {
      kind: 'paragraph',
      text: [{ text: t('predictedQuestion', { question }), italic: true }],
    },
    { kind: 'verdict', correct, text: correct ? t('predictedRight') : t('predictedWrong', { choice }) },
    !correct && {
      kind: 'note',
      // `why` is about the learner's choice, and would be misread after the correct one.
      text: [...(why ? [...why, { text: ' ' }] : []), { text: t('predictedAnswer', { answer }), bold: true }],
    },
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
