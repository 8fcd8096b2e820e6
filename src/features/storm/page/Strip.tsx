import { moodOf } from '../logic/score.ts';
import type { TrafficMinute } from '../../../protocol/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import './storm.css';

/** A square for each minute. Both its color and its height show how many requests were answered. */
export function Strip({ minutes, label }: { readonly minutes: readonly TrafficMinute[]; readonly label?: string }) {
  const { t } = useTexts('storm');
  const good = minutes.filter((minute) => moodOf(minute) === 'good').length;
  return (
    <p className="storm__score">
      {label && <b>{label}</b>}
      <span className="storm__strip" role="img" aria-label={t('strip', { good, total: minutes.length })}>
        {minutes.map((minute, index) => (
          <i key={index} className={`is-${moodOf(minute)}`} />
        ))}
      </span>
    </p>
  );
}
