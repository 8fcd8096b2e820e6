import { useRef, useState } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { LETTERS } from './poll/question-link.ts';
import { sendAnswer } from './poll/answer.ts';
import { Button } from '../../../app/ui/index.ts';

interface VoteProps {
  readonly poll: string;
  readonly round: number;
  readonly student: string;
  readonly choices: readonly string[];
  /** The choice that the server had counted when it was last asked. */
  readonly counted: number | undefined;
}

/** One tap sends an answer. The student can change it until the teacher closes the vote. */
export function Vote({ poll, round, student, choices, counted }: VoteProps) {
  const { t } = useTexts('classroom');
  const [sent, setSent] = useState<number>();
  const [progress, setStatus] = useState<'sending' | 'counted' | 'failed'>();
  const answer = sent ?? counted;
  const status = progress ?? (answer === undefined ? 'choose' : 'counted');
  const statusLine = useRef<HTMLParagraphElement>(null);
  const send = async (choice: number): Promise<void> => {
    setStatus('sending');
    const isCounted = await sendAnswer(poll, student, { choice, round });
    if (isCounted === undefined) return;
    setStatus(isCounted ? 'counted' : 'failed');
    if (isCounted) setSent(choice);
    // On a phone, the notice about the lost connection pushes this line out of view.
    else statusLine.current?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <div className="class-vote" role="group" aria-label={t('poll.label')}>
      {choices.map((choice, index) => (
        <Button key={index} aria-pressed={answer === index} onClick={() => void send(index)}>
          <b aria-hidden="true" style={{ background: `var(--answer-${index + 1})` }}>
            {LETTERS[index]}
          </b>
          <span>{choice}</span>
          {answer === index && <span aria-hidden="true">✓</span>}
        </Button>
      ))}
      <p ref={statusLine} role="status" className={status === 'failed' ? 'class__problem' : 'guide__note'}>
        {t(`poll.${status}`)}
      </p>
    </div>
  );
}
