import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { clockText, useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { hasWork } from '../../state/session/user-work.ts';
import { startShop } from '../../state/activities/start-shop.ts';
import { firstSentences, type StatusDocument } from './model.ts';
import { ProgressBar } from './ProgressBar.tsx';

/** A shorter wait needs no explanation, which would only flash. */
const QUIET_MS = 600;

function useHasLasted(isOn: boolean, durationMs: number): boolean {
  const [hasLasted, setLasted] = useState(false);
  useEffect(() => {
    if (!isOn) return undefined;
    const timer = setTimeout(() => setLasted(true), durationMs);
    return () => (clearTimeout(timer), setLasted(false));
  }, [isOn, durationMs]);
  return isOn && hasLasted;
}

/** What the guide says while the page has no cluster to describe. Undefined at first, and when it has one. */
export function useLoadingParts(isLoading: boolean): Partial<StatusDocument> | undefined {
  const [{ t }, { t: tNotices }] = [useTexts('shell'), useTexts('notices')];
  const { playback, session } = store();
  const loading = useStore(playback, (state) => state.loading) ?? (store().options.attach ? 'connecting' : 'starting');
  if (!useHasLasted(isLoading, QUIET_MS)) return undefined;
  const isRestoring = loading === 'restoring';
  const time = clockText(session.file.playheadUs);
  const description = hasWork(session.file) ? t('loading.startFreshNote') : undefined;
  const startFresh = { label: t('loading.startFresh'), description, run: () => startShop(store()) };
  if (loading === 'unread') {
    const primary = { label: tNotices('tryAgain'), run: playback.getState().readAgain! };
    const sentences = firstSentences(t('loading.unreadText'));
    return { id: loading, headline: t('loading.unread'), sentences, footer: { primary, quiet: startFresh } };
  }
  const progress = { kind: 'figure', content: <ProgressBar label={t(`loading.${loading}`)} /> } as const;
  return {
    id: 'loading',
    headline: t(`loading.${loading}`),
    sentences: firstSentences(isRestoring && t('loading.restoringText', { time })),
    body: loading === 'connecting' ? undefined : { notice: [progress] },
    footer: { primary: isRestoring ? startFresh : undefined },
  };
}
