import { useState } from 'react';
import { isDay, solution, stormOf } from '../logic/draw.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { Button, whenNear } from '../../../app/ui/index.ts';
import { dayOf } from './day.ts';
import './storm.css';

/** Starts the storm of today or of any other day, from the Learn panel. */
export function StormCard({ onDone }: { readonly onDone: () => void }) {
  const { t } = useTexts('storm');
  const [day, setDay] = useState(() => dayOf(new Date()));
  const begin = (of: string, before?: readonly string[]): void => {
    store().start(stormOf(of, before));
    onDone();
  };
  const yesterday = new Date(Date.now() - 86_400_000);
  return (
    <section id="learn-storm" tabIndex={-1} className="learn__section storm" aria-label={t('title')}>
      <h2>{t('title')}</h2>
      <p>{t('card.about')}</p>
      <div className="storm__choice">
        <input type="date" aria-label={t('card.day')} value={day} onChange={({ target }) => setDay(target.value)} />
        <Button
          disabled={!isDay(day)}
          onClick={() => begin(day)}
          {...whenNear(() => isDay(day) && store().prefetch(stormOf(day)))}
        >
          {t('card.begin')}
        </Button>
      </div>
      <button type="button" className="link" onClick={() => begin(dayOf(yesterday), solution)}>
        {t('card.yesterday')}
      </button>
    </section>
  );
}
