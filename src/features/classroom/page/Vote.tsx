import { useEffect, useRef, useState } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { LETTERS } from './poll/question-link.ts';
import { sendAnswer } from './poll/answer.ts';
import { keep, kept } from '../../../app/state/index.ts';
import { askServer } from './server-request.ts';
import { Button } from '../../../app/ui/index.ts';

const keyOf = (poll: string, student: string) => `kubeglass.answer.${student}.${poll}` as const;

/** The index of the choice that the server counted for this student. It survives a reload. */
export const answerOf = (poll: string, student: string): string | undefined => kept(keyOf(poll, student), 'tab');

/** The votes for each choice of a revealed poll. */
export function useResults(poll: string | undefined): readonly number[] | undefined {
  const [results, setResults] = useState<{ readonly poll: string; readonly counts: unknown }>();
  useEffect(() => {
    if (poll === undefined) return undefined;
    let isWanted = true;
    void askServer('GET', `polls/${poll}`).then(({ body }) => isWanted && setResults({ poll, counts: body['counts'] }));
    return () => void (isWanted = false);
  }, [poll]);
  return results?.poll === poll ? (results?.counts as number[] | undefined) : undefined;
}

interface VoteProps {
  readonly poll: string;
  readonly student: string;
  readonly choices: readonly string[];
}

/** One tap sends an answer. The student can change it until the teacher reveals the results. */
export function Vote({ poll, student, choices }: VoteProps) {
  const { t } = useTexts('classroom');
  const [answer, setAnswer] = useState(() => answerOf(poll, student));
  const [status, setStatus] = useState<'choose' | 'sending' | 'counted' | 'failed'>(answer ? 'counted' : 'choose');
  // Answers are sent in order, so that the last tap is the one that counts.
  const queue = useRef(Promise.resolve());
  const send = async (choice: number): Promise<void> => {
    setStatus('sending');
    const isCounted = await sendAnswer(poll, student, choice, AbortSignal.timeout(60_000));
    setStatus(isCounted ? 'counted' : 'failed');
    if (!isCounted) return;
    keep(keyOf(poll, student), String(choice), 'tab');
    setAnswer(String(choice));
  };
  return (
    <div className="class-vote" role="group" aria-label={t('poll.label')}>
      {choices.map((choice, index) => (
        <Button
          key={index}
          aria-pressed={answer === String(index)}
          onClick={() => void (queue.current = queue.current.then(() => send(index)))}
        >
          <b aria-hidden="true" style={{ background: `var(--answer-${index + 1})` }}>
            {LETTERS[index]}
          </b>
          <span>{choice}</span>
          {answer === String(index) && <span aria-hidden="true">✓</span>}
        </Button>
      ))}
      <p role="status" className={status === 'failed' ? 'class__problem' : 'guide__note'}>
        {t(`poll.${status}`)}
      </p>
    </div>
  );
}
