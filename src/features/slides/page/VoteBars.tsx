import { useTexts } from '../../../app/i18n/index.ts';
import { totalOf } from './votes.ts';
import './votes.css';

interface VoteBarsProps {
  /** The counts of one vote or of two, none of them empty. */
  readonly rounds: readonly (readonly number[])[];
  readonly choice: number;
}

/** One choice's count in each vote. Both votes have one scale. */
export function VoteBars({ rounds, choice }: VoteBarsProps) {
  const { t } = useTexts('guide');
  const [first = 0, last = 0] = [rounds[0]![choice], rounds.at(-1)![choice]];
  return (
    <span className="vote-bars">
      <span className="vote-bars__tracks" aria-hidden="true">
        {rounds.map((counts, round) => (
          <i key={round} style={{ width: `${(100 * counts[choice]!) / Math.max(...rounds.map(totalOf))}%` }} />
        ))}
      </span>
      {rounds.length > 1 && <span className="vote-bars__first">{first} →</span>}
      <strong title={t('votes', { count: last })}>{last}</strong>
    </span>
  );
}

/** Says which bar is which vote. */
export function VoteLegend() {
  const { t } = useTexts('slides');
  return (
    <p className="vote-legend">
      <span>{t('vote.first')}</span> <span>{t('vote.second')}</span>
    </p>
  );
}
