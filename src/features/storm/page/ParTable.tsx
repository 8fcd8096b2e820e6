import { useEffect, useState } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { computePar, type Par } from './par.ts';
import { formatCoins } from './use-storm.ts';
import './storm.css';

/** By day and revision, so that trying again doesn't repeat the two runs. */
const cache = new Map<string, Par>();

/** Computes the day's par while mounted. */
function usePar(day: string) {
  const { revision } = store().session.file;
  const [par, setPar] = useState(() => cache.get(`${day} ${revision}`));
  const [fraction, setFraction] = useState(0);
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    if (par || hasFailed) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    computePar(day, revision, { connect: store().options.connect, onProgress: setFraction, signal }).then(
      (computed) => {
        cache.set(`${day} ${revision}`, computed);
        setPar(computed);
      },
      () => void (signal.aborted || setFailed(true)),
    );
    return () => controller.abort();
  }, [day, revision, par, hasFailed]);
  return { par, fraction, hasFailed, retry: () => setFailed(false) };
}

/** The player's score next to the unprepared score and a good score for the same day. */
export function ParTable({ day, score }: { readonly day: string; readonly score: number }) {
  const { t } = useTexts('storm');
  const { par, fraction, hasFailed, retry } = usePar(day);
  if (hasFailed)
    return (
      <div className="storm__par storm__par--waiting">
        <span role="alert">{t('par.failed')}</span>
        <Button onClick={retry}>{t('par.retry')}</Button>
      </div>
    );
  if (!par)
    return (
      <label className="storm__par storm__par--waiting">
        {t('par.computing')}
        <progress max={1} value={fraction} />
      </label>
    );
  const scores = { unprepared: par.unprepared, yours: score, good: par.good };
  return (
    <dl className="storm__par">
      {(['unprepared', 'yours', 'good'] as const).map((name) => (
        <div key={name} className={`card storm__par-${name}`}>
          <dt>{t(`par.${name}`)}</dt>
          <dd>{formatCoins(scores[name])}</dd>
        </div>
      ))}
    </dl>
  );
}
