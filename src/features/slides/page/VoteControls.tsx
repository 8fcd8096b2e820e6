import { useState } from 'react';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { Button, Icon, useKeyBindings } from '../../../app/ui/index.ts';
import { nextStepOf, stepPoll, type Poll, roundsOf, turnoutText } from './votes.ts';
import './votes.css';

/** How many have answered, and the button that closes the vote or starts the second one. */
export function VoteControls({ poll }: { readonly poll: Poll }) {
  const { t } = useTexts('slides');
  const language = useLanguage();
  const { closed, round } = poll;
  const hasVotes = roundsOf(poll).length > 0;
  const press = (): void => stepPoll(poll);
  useKeyBindings('presenting', { v: (event) => void (event.repeat || press()) });
  return (
    <div className={closed ? 'vote-controls' : 'vote-controls vote-controls--open'}>
      <p role="status">
        {round && !closed && <span>{t('vote.second')} </span>}
        <b>{turnoutText(poll, language)}</b>
      </p>
      <Button aria-disabled={!hasVotes} aria-keyshortcuts="v" onClick={press}>
        {t(`vote.${nextStepOf(poll)}`)}
        <span aria-hidden="true">(V)</span>
      </Button>
      {/* A class's poll outlasts the page, so it may still have the votes of a rehearsal. */}
      {closed && poll.size !== undefined && <ClearButton onClear={() => poll.change({ clear: true })} />}
    </div>
  );
}

/** Takes a second press, because the votes can't be restored. */
function ClearButton({ onClear }: { readonly onClear: () => void }) {
  const { t } = useTexts('slides');
  const [isAsking, setAsking] = useState(false);
  const label = t(isAsking ? 'vote.confirmClear' : 'vote.clear');
  return (
    <Button
      look="quiet"
      aria-label={label}
      title={label}
      onClick={isAsking ? onClear : () => setAsking(true)}
      onBlur={() => setAsking(false)}
    >
      <Icon name="trash" size={18} />
      {isAsking && label}
    </Button>
  );
}
