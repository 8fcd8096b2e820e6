import { useStore } from 'zustand';
import type { MarkRecord } from '../../../protocol/index.ts';
import { conditionOf, nameIn } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { type Store, useAppStore } from '../../state/index.ts';
import { useWaiting } from '../large-cluster/useWaiting.ts';
import { briefNameOf, shortPodName } from '../../../read-cluster/pod-names.ts';
import { phraseWidth, Role, useHidesRoles, type BodyProps } from './body.tsx';
import { Decision, type DecisionText } from './Decision.tsx';
import { useNews } from './useActivity.ts';
import { useSending } from './useSending.ts';
import { useIsMarked } from '../steps/marked.ts';
import { isTaught, shownAction, useStageValue } from '../../kit/steps/useShownAction.ts';

/** How far the role may reach into the card's padding, in pixels. */
const ROLE_OVERHANG = 5;

const hasUnschedulablePod = ({ world }: Store): boolean =>
  world.podsByNode.keys('').some((key) => conditionOf(world.object(key)!, 'PodScheduled')?.reason === 'Unschedulable');

/** The scheduler's card: its queue, or a decision while that is news. `PendingNode` draws the pods over the queue. */
export function SchedulerBody({ actor, role, width, height, isClosed, queueHeight = 0 }: BodyProps) {
  const { t } = useTexts('mechanism');
  const { mark, current } = useNews('scheduler', actor);
  const waiting = useStore(useAppStore().world.podsByNode.cell(''), (keys) => keys.length) + useWaiting() > 0;
  const hidesRole = useHidesRoles();
  const decided = useSchedulerText(mark);
  const sending = useSending(actor, mark);
  // A decision about one pod mustn't look like one about the next pod in the queue, or about the step numbered here.
  const numbered = useStageValue(
    (store) => shownAction(store, 'steps')?.steps.find(({ kind }) => kind === 'scheduled')?.objects[0],
  );
  const isAboutOther =
    (waiting || (numbered !== undefined && numbered !== mark?.about)) && mark?.method.includes('.bound') === true;
  const whose = isAboutOther && {
    action: t('scheduler.choseFor', { node: String(mark.params['node']), name: briefNameOf(mark.about) }),
  };
  // The latest decision may have placed another pod, so the one that waits is found by its condition.
  const isMarked = useIsMarked(actor);
  const isStuck = useStageValue((store) => isMarked && !isTaught(store) && hasUnschedulablePod(store));
  const stuck = isStuck && { id: 0, title: '', finding: t('scheduler.noneFits'), action: t('scheduler.staysPending') };
  const text = sending ?? (mark && decided ? { ...decided, ...whose, id: mark.id } : stuck);
  if (text && !isClosed)
    return (
      <>
        <Decision
          current={current || sending !== undefined || text === stuck}
          width={width}
          height={height - (waiting ? queueHeight : 0)}
          {...text}
        />
        {waiting && queueHeight > 0 && (
          <p className="component__well" style={{ flex: 'none', height: queueHeight, margin: '0 0 5px' }} />
        )}
      </>
    );
  // Its steps' numbers take the role's place.
  if (isClosed && height < 32) return null;
  return (
    <>
      <Role role={phraseWidth(role) <= width + ROLE_OVERHANG ? role : t('shortRole.scheduler')} />
      {queueHeight > 20 && <p className="component__well">{!waiting && !hidesRole && t('nothingToSchedule')}</p>}
    </>
  );
}

export function useSchedulerText(mark: MarkRecord | undefined): DecisionText | undefined {
  const { t } = useTexts('mechanism');
  const workers = useStore(useAppStore().world.machinesByRole.cell('worker'), (names) => names.length);
  if (!mark) return undefined;
  const { method, about, params } = mark;
  const title = shortPodName(nameIn(about));
  if (method === 'kube-scheduler.failed')
    return { title, finding: t('scheduler.noneFits'), action: t('scheduler.staysPending') };
  if (method === 'kube-scheduler.preempted')
    return { title, finding: t('scheduler.lowerPriority'), action: t('scheduler.preempted') };
  const feasible = Number(params['feasible']);
  const total = Math.max(feasible, Math.min(workers, Number(params['evaluated'])));
  // From 100 nodes that fit, the scheduler may stop searching.
  const isSample = feasible >= 100 && total < workers;
  return {
    title,
    finding: isSample ? t('scheduler.sampled', { feasible, total }) : t('scheduler.fit', { count: feasible, total }),
    action: t('scheduler.chose', { node: String(params['node']) }),
  };
}
