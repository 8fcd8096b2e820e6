import { useId, type KeyboardEvent } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { VerdictView } from './Blocks.tsx';
import { letterOf, verdictOf, type QuestionFormProps } from './model.ts';
import { GlossaryContext, Text } from './Text.tsx';

/** The choices of a prediction, quiz question or poll. The Check button is in the footer. */
export function QuestionForm({ question, selected, onSelect }: QuestionFormProps) {
  const { t } = useTexts('guide');
  const name = useId();
  const { label, choices, onAnswer, answer, correct, explanation, optional, canRetry, OnStage } = question;
  const verdict = verdictOf(question);
  const submitOnEnter = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    // Otherwise the same key press would activate the button that gets the focus next.
    event.preventDefault();
    if (selected !== undefined) onAnswer?.(selected);
  };
  return (
    <div role="group" aria-label={label} className="guide__question">
      {OnStage && <OnStage question={question} selected={selected} onSelect={onSelect} />}
      <ol className={onAnswer ? 'guide__choices' : 'guide__choices guide__choices--poll'}>
        {choices.map(({ id, text, votes }, index) => {
          const result = id === correct ? 'correct' : id === answer && verdict ? 'incorrect' : undefined;
          return (
            <li key={id} className={result && `is-${result}`}>
              <label>
                {onAnswer && (
                  <input
                    type="radio"
                    name={name}
                    checked={id === (canRetry ? (selected ?? answer) : (answer ?? selected))}
                    disabled={answer !== undefined && !canRetry}
                    data-focus={(index === 0 && !optional) || undefined}
                    onChange={() => onSelect(id)}
                    onKeyDown={submitOnEnter}
                  />
                )}
                {(!onAnswer || OnStage) && <b aria-hidden="true">{letterOf(index)}</b>}
                <span className="guide__choice">
                  <GlossaryContext value={false}>
                    {typeof text === 'string' ? text : <Text text={text} />}
                  </GlossaryContext>
                </span>
                {result && <span role="img" aria-label={t(result)} data-text={result === 'correct' ? '✓' : '✕'} />}
                {votes}
              </label>
            </li>
          );
        })}
      </ol>
      <div aria-live="polite" data-reveal={answer !== undefined || undefined}>
        {verdict && <VerdictView correct={verdict === 'correct' || verdict === 'solution'} text={t(verdict)} />}
        {explanation !== undefined && (
          <p>
            <Text text={explanation} />
          </p>
        )}
      </div>
    </div>
  );
}
