import { useEffect, useId, type KeyboardEvent } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { VerdictView } from './Blocks.tsx';
import type { Question } from './model.ts';
import { GlossaryContext, Text } from './Text.tsx';

interface QuestionFormProps {
  readonly question: Question;
  /** The choice that is selected but not submitted yet. */
  readonly selected: string | undefined;
  readonly onSelect: (choice: string) => void;
}

/** The choices of a prediction, quiz question or poll. The Check button is in the footer. */
export function QuestionForm({ question, selected, onSelect }: QuestionFormProps) {
  const { t } = useTexts('guide');
  const name = useId();
  const { label, choices, onAnswer, answer, correct, explanation, optional, canRetry } = question;
  const isGraded = canRetry || (answer !== undefined && correct !== undefined);
  useStageSelection(question, onSelect);
  const submitOnEnter = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    // Otherwise the same key press would activate the button that gets the focus next.
    event.preventDefault();
    if (selected !== undefined) onAnswer?.(selected);
  };
  return (
    <div role="group" aria-label={label} className="guide__question">
      <ol className={onAnswer ? 'guide__choices' : 'guide__choices guide__choices--poll'}>
        {choices.map(({ id, text, votes }, index) => {
          const result = id === correct ? 'correct' : id === answer && isGraded ? 'incorrect' : undefined;
          return (
            <li key={id} className={result && `is-${result}`}>
              <label>
                {onAnswer ? (
                  <input
                    type="radio"
                    name={name}
                    checked={id === (canRetry ? (selected ?? answer) : (answer ?? selected))}
                    disabled={answer !== undefined && !canRetry}
                    data-focus={(index === 0 && !optional) || undefined}
                    onChange={() => onSelect(id)}
                    onKeyDown={submitOnEnter}
                  />
                ) : (
                  <b aria-hidden="true">{String.fromCharCode(65 + index)}</b>
                )}
                <span className="guide__choice">
                  <GlossaryContext value={false}>
                    {typeof text === 'string' ? text : <Text text={text} />}
                  </GlossaryContext>
                </span>
                {votes !== undefined && <span title={t('votes', { count: votes })}>{votes}</span>}
                {result && <span role="img" aria-label={t(result)} data-text={result === 'correct' ? '✓' : '✕'} />}
              </label>
            </li>
          );
        })}
      </ol>
      <div aria-live="polite" data-reveal={answer !== undefined || undefined}>
        {isGraded && (
          <VerdictView
            correct={answer === correct}
            text={t(canRetry ? 'retry' : answer === correct ? 'correct' : 'incorrect')}
          />
        )}
        {explanation !== undefined && (
          <p>
            <Text text={explanation} />
          </p>
        )}
      </div>
    </div>
  );
}

/** Selecting an object on the stage selects the choice that names it. */
function useStageSelection({ choices, answer, canRetry }: Question, onSelect: (choice: string) => void): void {
  useEffect(() => {
    if ((answer !== undefined && !canRetry) || choices.every(({ objectKey }) => objectKey === undefined))
      return undefined;
    const { selection } = store();
    return selection.subscribe(({ selected }) => {
      const choice = selected && choices.find(({ objectKey }) => objectKey === selected.key);
      if (!choice) return;
      onSelect(choice.id);
      selection.getState().select(null);
    });
  }, [choices, answer, canRetry, onSelect]);
}
