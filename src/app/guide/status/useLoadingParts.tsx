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
  const { t } = useTexts('shell');
  const { playback, session } = store();
  const loading = useStore(playback, (state) => state.loading) ?? (store().options.attach ? 'connecting' : 'starting');
  if (!useHasLasted(isLoading, QUIET_MS)) return undefined;
  const [isRestoring, isUnread] = [loading === 'restoring', loading === 'unread'];
  const time = clockText(session.file.playheadUs);
  const description = hasWork(session.file) ? t('loading.startFreshNote') : undefined;
  const startFresh = { label: t('loading.startFresh'), description, run: () => startShop(store()) };
  const progress = { kind: 'figure', content: <ProgressBar label={t(`loading.${loading}`)} /> } as const;
  return {
    id: 'loading',
    headline: t(`loading.${loading}`),
    sentences: firstSentences(isRestoring && t('loading.restoringText', { time }), isUnread && t('loading.unreadText')),
    body: loading === 'connecting' || isUnread ? undefined : { notice: [progress] },
    footer: { primary: isRestoring ? startFresh : undefined },
  };
}
