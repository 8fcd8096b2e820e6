import type { Step } from '../../logic/lesson.ts';
import type { Question } from '../../../../app/guide/document/model.ts';
import { translate, type Language } from '../../../../app/i18n/index.ts';
import type { FilledText } from './text.ts';
import { fill, type Values } from '../../logic/values.ts';
import { StageChoices } from '../stage-choices/StageChoices.tsx';

/** A step's choices. With `allowsRetry`, a wrong answer is explained without giving the correct one away. */
export function questionOf(
  { choices = [], predict }: Step,
  text: FilledText,
  answer: number | undefined,
  allowsRetry: boolean,
  language: Language,
): Question {
  const isGraded = !predict && answer !== undefined;
  const correct = choices.findIndex((choice) => choice.correct);
  const canRetry = isGraded && allowsRetry && answer !== correct;
  const whyOf = (index: number): Question['explanation'] => {
    const why = text.step.choices[index]?.why;
    return why && text.inline(why);
  };
  return {
    kind: 'question',
    label: translate('guide', language)(predict ? 'prediction' : 'question'),
    choices: text.step.choices.map((choice, index) => ({ id: String(index), text: text.inline(choice.text) })),
    answer: answer?.toString(),
    correct: isGraded && !canRetry ? String(correct) : undefined,
    canRetry,
    explanation: isGraded ? whyOf(answer) : undefined,
    solution: canRetry ? { correct: String(correct), explanation: whyOf(correct) } : undefined,
    isImmediate: allowsRetry && !predict,
  };
}

/** Offers the choices that have an `object` on the stage too. */
export function withTargets(question: Question, { choices = [] }: Step, values: Values): Question {
  const targets = choices.map(({ object }) => object && fill(object, values));
  if (!targets.some(Boolean)) return question;
  const offered = question.choices.map((choice, index) => ({ ...choice, target: targets[index] }));
  return { ...question, choices: offered, OnStage: StageChoices };
}
