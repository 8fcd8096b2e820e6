import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { formatSpan, useTexts } from '../../../app/i18n/index.ts';
import { store, useCurrentActivity, viewUs } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { failureLabel } from './labels.ts';
import { openDrill } from './open.ts';
import { leaveFailure } from './visit.ts';
import './drill.css';

/** Above the stage while it shows a failure from the drill: which one it is, and the ways back. */
export function FailureBar() {
  const { t } = useTexts('drill');
  const activity = useCurrentActivity();
  const outcome = activity.kind === 'drill' ? activity.outcome : undefined;
  const seconds = useStore(store().playback, (state) => Math.floor((viewUs(state) - (outcome?.startUs ?? 0)) / 1e6));
  const back = useRef<HTMLButtonElement>(null);
  useEffect(() => back.current?.focus(), [outcome]);
  if (!outcome) return null;
  return (
    <section className="drill-bar" aria-label={t('title')}>
      <p>
        <b>{failureLabel(t, outcome)}</b>{' '}
        <span>{seconds < 0 ? t('bar.before') : t('bar.after', { time: formatSpan(seconds * 1e6) })}</span>
      </p>
      <Button ref={back} look="primary" onClick={openDrill}>
        {t('toReport')}
      </Button>
      <Button onClick={() => void leaveFailure()}>{t('bar.leave')}</Button>
    </section>
  );
}
