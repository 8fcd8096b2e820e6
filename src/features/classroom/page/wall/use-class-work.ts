import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { diagnosisTexts } from '../../../../app/guide/status/diagnosis/text/index.ts';
import { useLanguage } from '../../../../app/i18n/index.ts';
import { isPast, type PlaybackState, store } from '../../../../app/state/index.ts';
import { useThrottled } from '../../../../app/ui/index.ts';
import { lazyModule } from '../../../../app/ui/lazy.tsx';
import { classroomState } from '../state.ts';
import { usePrivate } from '../use-server.ts';
import type { ClassWork } from './standing.ts';

const REFRESH_MS = 1000;

const workCode = lazyModule(() => import('./work.ts'), { needs: [diagnosisTexts] });

const momentOf = ({ nowUs, revision }: PlaybackState): string => `${nowUs} ${revision}`;

function obstacleOf(state: PlaybackState) {
  if (!state.ready || state.loading || state.progress) return 'loading';
  if (isPast(state)) return 'past';
  return store().largeCluster.exists ? 'large' : undefined;
}

/** The students' work in the shared cluster, refreshed once a second. */
export function useClassWork(): ClassWork {
  const language = useLanguage();
  const isPrivate = usePrivate();
  const hasShops = useStore(classroomState, (state) => state.hasShops);
  const obstacle = useStore(store().playback, obstacleOf);
  const moment = useThrottled(store().playback, momentOf, REFRESH_MS);
  const [code, setCode] = useState(workCode.current());
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => void workCode.load().then(setCode, () => setFailed(true)), []);
  return useMemo(() => {
    void moment;
    if (isPrivate) return 'private';
    // A shop can be down while all its pods are Ready.
    if (hasShops) return 'shops';
    return obstacle ?? code?.readWork(store(), language) ?? (hasFailed ? 'failed' : 'loading');
  }, [moment, isPrivate, hasShops, obstacle, code, hasFailed, language]);
}
