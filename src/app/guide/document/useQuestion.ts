import { useState } from 'react';
import { useTexts } from '../../i18n/index.ts';
import type { Action, GuideStep, Question } from './model.ts';

interface Attempt {
  readonly step: string;
  readonly selected?: string;
  readonly showsSolution?: boolean;
}

interface AskedQuestion {
  readonly question: Question | undefined;
  /** The choice that is selected but not submitted yet. */
  readonly selected: string | undefined;
  readonly select: (choice: string) => void;
  /** What takes the place of Next until the question is settled. */
  readonly action: Action | undefined;
}

/** The state of a step's question. */
export function useQuestion({ id, blocks }: GuideStep): AskedQuestion {
  const { t } = useTexts('guide');
  const [attempt, setAttempt] = useState<Attempt>();
  if (attempt && attempt.step !== id) setAttempt(undefined);
  const { selected, showsSolution }: Partial<Attempt> = attempt?.step === id ? attempt : {};
  const asked = blocks.find((block): block is Question => block.kind === 'question');
  const question = asked?.solution && showsSolution ? { ...asked, ...asked.solution, canRetry: false } : asked;
  const actionOf = ({ onAnswer, answer, canRetry, optional }: Question): Action | undefined => {
    if (canRetry && (selected ?? answer) === answer)
      return { label: t('showAnswer'), primary: false, run: () => setAttempt({ step: id, showsSolution: true }) };
    if (!onAnswer || (answer && !canRetry) || (optional && selected === undefined)) return undefined;
    return { label: t('check'), run: selected === undefined ? undefined : () => onAnswer(selected) };
  };
  const select = (choice: string): void => setAttempt({ step: id, selected: choice });
  return { question, selected, select, action: question && actionOf(question) };
}
