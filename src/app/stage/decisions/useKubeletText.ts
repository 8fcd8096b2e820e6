import { useStore } from 'zustand';
import type { MarkRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { failsReadiness } from '../../kit/attachments/probe.ts';
import { type Store, useAppStore, viewUs } from '../../state/index.ts';
import { useIsMarked } from '../steps/marked.ts';
import { isTaught, shownAction, useStageValue } from '../../kit/steps/useShownAction.ts';
import { shownTrips } from '../../kit/steps/travelers.ts';
import { useDecision } from './useActivity.ts';

type Step =
  | 'pulling'
  | 'image-pull-back-off'
  | 'started-container'
  | 'back-off'
  | 'killing'
  | 'evicted'
  | 'mounted-volume'
  | 'waits-for-volume'
  | 'refreshed-volume';

/** Whether a mark is about a new container whose readiness probe hasn't passed yet, but isn't overdue either. */
function useAwaitsReadiness(mark: MarkRecord | undefined): boolean {
  const { world, playback } = useAppStore();
  return useStore(playback, (state) => {
    if (mark?.method !== 'kubelet.probe' || mark.params['result'] !== 'pending') return false;
    const pod = world.object(mark.about);
    return !pod || !failsReadiness(pod, viewUs(state));
  });
}

const AWAITED = { start: 'starting', ready: 'waits-for-readiness', stop: 'killing' } as const;

/** What a kubelet is sending, or else what the action waits for it to do, for the moments in which that has recorded nothing. */
function awaitedIn(store: Store, node: string) {
  if (shownTrips(store).some(({ legs, cargo }) => cargo.type === 'ready' && legs[0]!.from === `${node}/kubelet`))
    return 'reporting';
  const { kind = '', obstacle } = shownAction(store, 'steps')?.wait ?? {};
  if (obstacle) return obstacle === 'image' ? 'pull-failed' : undefined;
  return kind in AWAITED ? AWAITED[kind as keyof typeof AWAITED] : undefined;
}

/** What a node's kubelet is doing, in a few words. Undefined while it is idle, or in free play not marked. A brief text fits a narrow node. */
export function useKubeletText(
  node: string,
  isBrief = false,
): { readonly text: string; readonly bad: boolean } | undefined {
  const { t } = useTexts('mechanism');
  const mark = useDecision('kubelet', node);
  const running = useStore(
    useAppStore().world.cell('actors', `${node}/kubelet`),
    (actor) => actor?.state === 'running',
  );
  const awaitsReadiness = useAwaitsReadiness(mark);
  const [isMarked, isInLesson] = [useIsMarked(`${node}/kubelet`), useStageValue(isTaught)];
  const awaited = useStageValue((store) => (isMarked ? awaitedIn(store, node) : undefined));
  if (!running || !(isMarked || isInLesson)) return undefined;
  if (!mark || awaited === 'reporting')
    return awaited && { text: t(`kubelet.${awaited}`), bad: awaited === 'pull-failed' };
  if (awaitsReadiness) return { text: t('kubelet.waits-for-readiness'), bad: false };
  const { method, params } = mark;
  const step = method.slice('kubelet.'.length);
  if (isBrief && step === 'image-pull-back-off') return { text: t('kubelet.pull-failed'), bad: true };
  if (step === 'probe')
    return { text: t('kubelet.probe', { probe: String(params['probe']).toLowerCase() }), bad: true };
  const restarted = step === 'started-container' && Number(params['restart']) > 0;
  const text = t(`kubelet.${restarted ? 'restarted' : (step as Step)}`, {
    seconds: Number(params['seconds']),
    restart: Number(params['restart']),
  });
  return { text, bad: restarted || /back-off|evicted/.test(step) };
}
