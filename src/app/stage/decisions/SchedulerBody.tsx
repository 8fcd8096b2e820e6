import { useStore } from 'zustand';
import type { MarkRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { PENDING_HEIGHT, PENDING_MIN_CARD } from '../layout/layout.ts';
import { shortPodName } from '../pod-view.ts';
import { linesIn, Role, type BodyProps } from './body.tsx';
import { Decision, type DecisionText } from './Decision.tsx';
import { useDecision, useIsCurrent } from './useActivity.ts';

/** The height of a card's name and padding, in pixels. */
const HEAD = 31;

/** What the scheduler's card says: its role and its latest decision. Pending pods are drawn over its bottom edge. */
export function SchedulerBody({ role, height }: BodyProps) {
  const { t } = useTexts('mechanism');
  const { world, playback } = useAppStore();
  const mark = useDecision('scheduler');
  const waiting = useStore(world.podsByNode.cell(''), (keys) => keys.length > 0);
  const hasActed = useStore(playback, ({ done }) => done > 0);
  const current = useIsCurrent(mark);
  const text = useSchedulerText(mark);
  const free = waiting && height + HEAD >= PENDING_MIN_CARD ? height - PENDING_HEIGHT : height;
  if (!mark || !text || !(current || hasActed))
    return (
      <>
        <Role role={free >= 32 ? role : t('shortRole.scheduler')} lines={free >= 32 ? 2 : 1} />
        {!waiting && height >= 50 && <p className="card__status">{t('nothingToSchedule')}</p>}
      </>
    );
  return (
    <>
      {free >= 96 && <Role role={role} lines={2} />}
      <Decision mark={mark} current={current} lines={linesIn(free)} {...text} />
    </>
  );
}

export function useSchedulerText(mark: MarkRecord | undefined): DecisionText | undefined {
  const { t } = useTexts('mechanism');
  const workers = useStore(useAppStore().world.machinesByRole.cell('worker'), (names) => names.length);
  if (!mark) return undefined;
  const { method, about, params } = mark;
  const title = shortPodName(about.slice(about.lastIndexOf('/') + 1));
  if (method === 'kube-scheduler.failed')
    return { title, finding: t('scheduler.noneFits'), action: t('scheduler.staysPending') };
  if (method === 'kube-scheduler.preempted')
    return { title, finding: t('scheduler.lowerPriority'), action: t('scheduler.preempted') };
  const feasible = Number(params['feasible']);
  return {
    title,
    finding: t('scheduler.fit', {
      count: feasible,
      total: Math.max(feasible, Math.min(workers, Number(params['evaluated']))),
    }),
    action: t('scheduler.chose', { node: String(params['node']) }),
  };
}
