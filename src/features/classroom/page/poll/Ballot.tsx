import { useState } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import { keep, kept } from '../../../../app/state/storage/local-storage.ts';
import { Button } from '../../../../app/ui/index.ts';
import { LETTERS, pollIn, type Question, questionIn } from './question-link.ts';
import { randomId, sendAnswer } from './answer.ts';
import { BallotResult } from './BallotResult.tsx';
import { usePollView } from './usePollView.ts';
import './ballot.css';

const VOTER = 'kubeglass.voter';

/**
 * Shows a poll question on an audience member's phone. The chosen answer fills the screen with its letter and color, so
 * that it can be held up and counted.
 */
export function Ballot({ hash }: { readonly hash: string }) {
  const { t } = useTexts('poll');
  const question = questionIn(hash);
  const poll = pollIn(hash);
  const { closed, round = 1, solution } = usePollView(poll) ?? {};
  return (
    <main className="ballot">
      {!question ? (
        <h1>{t('cut')}</h1>
      ) : closed || solution ? (
        <BallotResult question={question} own={countedIn(poll, 2) ?? countedIn(poll, 1)} solution={solution} />
      ) : (
        <Choosing key={`${hash} ${round}`} question={question} poll={poll} round={round} />
      )}
    </main>
  );
}

const keyOf = (poll: string, round: number) => `kubeglass.answer.${round}.${poll}` as const;

/** The choice that the server counted for this phone. It survives a reload. */
function countedIn(poll: string | undefined, round: number): number | undefined {
  const choice = poll && kept(keyOf(poll, round), 'tab');
  return choice ? Number(choice) : undefined;
}

/** Returns a stable ID for this phone, so that reopening the question doesn't add a second vote. */
function voter(): string {
  const own = kept(VOTER) ?? randomId();
  keep(VOTER, own);
  return own;
}

interface ChoosingProps {
  readonly question: Question;
  readonly poll: string | undefined;
  readonly round: number;
}

function Choosing({ question: { text, choices }, poll, round }: ChoosingProps) {
  const { t } = useTexts('poll');
  const [own] = useState(voter);
  const [chosen, setChosen] = useState(() => countedIn(poll, round));
  const [status, setStatus] = useState<'sending' | 'counted' | 'hold'>(chosen === undefined ? 'hold' : 'counted');
  const choose = async (choice: number): Promise<void> => {
    setChosen(choice);
    if (poll === undefined) return;
    setStatus('sending');
    const isCounted = await sendAnswer(poll, own, { choice, round });
    if (isCounted) keep(keyOf(poll, round), String(choice), 'tab');
    if (isCounted !== undefined) setStatus(isCounted ? 'counted' : 'hold');
  };
  if (chosen !== undefined)
    return (
      <section className={`ballot__card answer answer--${chosen + 1}`} aria-live="polite">
        <b className="ballot__letter">{LETTERS[chosen]}</b>
        <p>{choices[chosen]}</p>
        <p role="status">{t(`${status}`)}</p>
        <Button onClick={() => setChosen(undefined)}>{t('again')}</Button>
      </section>
    );
  return (
    <>
      <h1>{text}</h1>
      {round === 2 && <p role="status">{t('second')}</p>}
      {choices.map((choice, index) => (
        <button
          key={index}
          type="button"
          className={`ballot__choice answer answer--${index + 1}`}
          onClick={() => void choose(index)}
        >
          <b>{LETTERS[index]}</b>
          {choice}
        </button>
      ))}
    </>
  );
}
