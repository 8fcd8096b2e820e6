import { useCallback } from 'react';
import { useStore } from 'zustand';
import { startOf, type MarkRecord } from '../../../protocol/index.ts';
import { isJustImported } from '../../state/queries/actions.ts';
import { currentNamespace, type PlaybackState, type Store, useAppStore, viewUs } from '../../state/index.ts';
import { isOthers } from '../../state/queries/classmates.ts';
import { useThrottled } from '../../ui/index.ts';
import { currentAction, isTaught, shownAction, useStageValue } from '../../kit/steps/useShownAction.ts';
import { activityAt, decisionBehind, holds, isCurrent, isOutdated, type Activity } from './activity.ts';
import { keepsDecisionsOf } from '../../state/navigation/highlight.ts';
import { useIsMarked } from '../steps/marked.ts';
import { waiterOf } from '../../kit/steps/under-way.ts';
import { shownTrips } from '../../kit/steps/travelers.ts';
import { useDaemonSize } from '../useHidden.ts';

const REFRESH_MS = 120;
/** While nothing is recorded, decisions are searched again after this much virtual time, because they expire. */
const EXPIRY_STEP_US = 1_000_000;

/** A decision is recorded when its write is answered, which can be this long after the action's last step. */
const RECORDED_US = 100_000;
const CARRIED_OUT = /-pod$|scaled$|\.bound/;

/** The decisions that are about the present for as long as they hold. */
const LASTING = /\.(failed|scheduled|multi-attach|waits-for-volume)$|back-?off$/;

const cache = new WeakMap<Store, { readonly moment: string; readonly activity: Activity }>();

/** Searches the marks once for all components that ask about the same moment. */
function activityOf(store: Store, state: PlaybackState, awaitsAnswer: boolean): Activity {
  const nowUs = viewUs(state);
  const lastMark = store.marks.lastBefore(nowUs, ({ kind }) => kind !== 'commit', 50);
  const subject = store.storyPlayer.state.getState().story?.about;
  const { namespace, shows } = store.world.filter;
  const moment = `${namespace} ${subject} ${awaitsAnswer} ${state.seed} ${state.branch} ${lastMark?.id} ${Math.floor(nowUs / EXPIRY_STEP_US)}`;
  const known = cache.get(store);
  if (known?.moment === moment) return known.activity;
  const activity = activityAt(store.marks, nowUs, subject, awaitsAnswer, {
    isJustImported: isJustImported(store.world, nowUs),
    shows,
  });
  cache.set(store, { moment, activity });
  return activity;
}

/** The latest decision of the controller manager, the scheduler or the API server, or of the kubelet on a node, if it still holds. */
export function useDecision(of: 'controller' | 'scheduler' | 'refusal' | 'kubelet', node = ''): MarkRecord | undefined {
  const store = useAppStore();
  const awaitsAnswer = useStore(store.highlight, (state) => state.awaitsAnswer === true);
  const message = useStore(store.storyPlayer.state, ({ scene }) =>
    scene?.message?.from.includes(`/kube-${of}`) ? scene.message : undefined,
  );
  const read = useCallback(
    (state: PlaybackState) => {
      const sent = message && decisionBehind(message, store.marks);
      if (sent && viewUs(state) <= sent.atUs) return sent;
      const activity = activityOf(store, state, awaitsAnswer);
      const mark = of === 'kubelet' ? activity.kubelets.get(node) : activity[of];
      // Every student's refused request would look like the viewer's own.
      if (of === 'refusal' && store.isInClass && isOthers(JSON.stringify(mark ?? ''), currentNamespace()))
        return undefined;
      return mark && holds(mark, store.world, viewUs(state)) ? mark : undefined;
    },
    [store, of, node, awaitsAnswer, message],
  );
  const latest = useThrottled(store.playback, read, REFRESH_MS);
  return useUnlessOutdated(latest);
}

/** A decision, unless it belongs to an earlier step or slide. */
function useUnlessOutdated(mark: MarkRecord | undefined): MarkRecord | undefined {
  const { highlight, playback } = useAppStore();
  const read = (): MarkRecord | undefined =>
    mark && !isOutdated(mark, highlight.getState(), viewUs(playback.getState())) ? mark : undefined;
  useStore(playback, read);
  return useStore(highlight, read);
}

/** Whether a decision is still in effect at the moment that is shown. */
export function useIsCurrent(mark: MarkRecord | undefined): boolean {
  const { playback } = useAppStore();
  // `useDecision` returns a failure to schedule only while the pod waits.
  const lasts = mark?.method === 'kube-scheduler.failed';
  return useStore(playback, (state) => lasts || (mark !== undefined && isCurrent(mark, viewUs(state))));
}

/** Whether another actor's turn, or the action's result, has ended a decision. */
function isOver(store: Store, { method, actor, atUs }: MarkRecord): boolean {
  const action = shownAction(store, 'steps');
  if (!action || LASTING.test(method)) return false;
  if (!isTaught(store) && (atUs < action.atUs || atUs <= (action.result?.atUs ?? -1) + RECORDED_US)) return true;
  const isSending = shownTrips(store).some(({ legs }) => legs[0]!.from === actor);
  const isOthersTurn = action.wait !== undefined && waiterOf(action, store.world) !== actor;
  if (!isTaught(store) && CARRIED_OUT.test(method) && isOthersTurn && !isSending) return true;
  const last = store.trips.upTo(viewUs(store.playback.getState())).findLast(({ isFollower }) => !isFollower);
  if (!CARRIED_OUT.test(method) || !last || startOf(last) <= atUs) return false;
  // Endpoints come from the same process, but from another controller.
  return last.legs[0]!.from !== actor || (last.cargo.type === 'endpoints' && !isTaught(store));
}

/** The actor of the newest decision that is still in effect, such as one that no action of the user's has caused. */
export function deciderIn(store: Store): string | undefined {
  const [state, highlight] = [store.playback.getState(), store.highlight.getState()];
  const { controller, scheduler, kubelets } = activityOf(store, state, highlight.awaitsAnswer === true);
  const [nowUs, { scene }] = [viewUs(state), store.storyPlayer.state.getState()];
  // A lesson keeps the decisions of a settled action, but nobody is acting on them anymore.
  const settledUs = (scene ? undefined : currentAction(store)?.result?.atUs) ?? -Infinity;
  const isInEffect = (mark: MarkRecord | undefined): mark is MarkRecord =>
    mark !== undefined &&
    scene?.subjects.includes(mark.actor) !== false &&
    (mark.method === 'kube-scheduler.failed' || isCurrent(mark, nowUs)) &&
    (mark.atUs > settledUs + RECORDED_US || LASTING.test(mark.method)) &&
    holds(mark, store.world, nowUs) &&
    !isOutdated(mark, highlight, nowUs) &&
    !isOver(store, mark);
  const marks = store.world.isConcealed ? [] : [controller, scheduler, ...kubelets.values()].filter(isInEffect);
  return marks.sort((a, b) => b.atUs - a.atUs)[0]?.actor;
}

/**
 * A component's decision. In free play, that is only while the component is marked, or while the decision describes the
 * present. A lesson also keeps one that is over, while the component is selected or the step names it.
 */
export function useNews(
  of: 'controller' | 'scheduler',
  actor?: string,
): { readonly mark: MarkRecord | undefined; readonly current: boolean } {
  const { playback, highlight, selection } = useAppStore();
  const latest = useDecision(of);
  const id = actor ?? latest?.actor ?? '';
  const isRecent = useIsCurrent(latest);
  const current = !useStageValue((store) => latest !== undefined && isOver(store, latest)) && isRecent;
  const isMarked = useIsMarked(id);
  const hasActed = useStore(playback, ({ done }) => done > 0);
  const isNamed = useStore(highlight, (state) => keepsDecisionsOf(id, state));
  const isSelected = useStore(selection, ({ selected }) => selected?.key === id);
  const isSetup = useStore(
    highlight,
    ({ setupUntilUs = 0, stepFromUs = 0 }) => (latest?.atUs ?? 0) < Math.min(setupUntilUs, stepFromUs),
  );
  // A slide that builds up the diagram names a component to introduce it, not for what it once did.
  const isIntroduced = useDaemonSize() !== undefined;
  const isShown = useStageValue(isTaught)
    ? isRecent || (hasActed && ((isNamed && !isSetup && !isIntroduced) || isSelected))
    : current && (isMarked || LASTING.test(latest!.method));
  return { mark: isShown ? latest : undefined, current };
}
