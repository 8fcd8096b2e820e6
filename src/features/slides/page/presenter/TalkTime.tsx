import { useEffect, useState } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import { Button } from '../../../../app/ui/index.ts';

const twoDigits = (value: number): string => String(value).padStart(2, '0');

/** How long the talk has taken, counted from when this window was opened, and the time of day. */
export function TalkTime() {
  const { t } = useTexts('presenter');
  // The window's history entry outlasts a reload.
  const [sinceMs, setSinceMs] = useState<number>(() => history.state?.talkSinceMs ?? Date.now());
  const [nowMs, setNowMs] = useState(() => Date.now());
  useEffect(() => {
    history.replaceState({ talkSinceMs: sinceMs }, '');
    const timer = setInterval(() => setNowMs(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, [sinceMs]);
  const seconds = Math.max(0, Math.round((nowMs - sinceMs) / 1_000));
  const day = new Date(nowMs);
  return (
    <header className="notes__head">
      <time className="notes__clock" aria-label={t('elapsed')}>
        {Math.floor(seconds / 60)}:{twoDigits(seconds % 60)}
      </time>
      <Button onClick={() => setSinceMs(Date.now())}>{t('resetTimer')}</Button>
      <span className="notes__time">
        {t('timeOfDay')} {twoDigits(day.getHours())}:{twoDigits(day.getMinutes())}
      </span>
    </header>
  );
}
