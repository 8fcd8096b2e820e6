import { useStore } from 'zustand';
import type { ActionRecord } from '../../../protocol/index.ts';
import { actionsOf, leadingAction } from '../../state/queries/actions.ts';
import { type Store, useAppStore } from '../../state/index.ts';

/** What an action leaves on the stage. A lesson's step or a slide asks for them by these names. */
export type Remains = 'steps' | 'traces';

/** Whether a lesson, a slide or a story has the stage. Their text can be about what is over, which free play drops. */
export function isTaught({ highlight, activity, storyPlayer, deck }: Store): boolean {
  const { previousSlideUs, explainsFromUs } = highlight.getState();
  return (
    activity.current.lesson !== undefined ||
    deck.state.getState().shown ||
    (previousSlideUs ?? explainsFromUs) !== undefined ||
    storyPlayer.state.getState().story !== null
  );
}

/** Free play shows an action's steps, but no traces. A lesson or a slide shows only what it asks for. */
export function showsRemains(store: Store, remains: Remains): boolean {
  const { listedAction, shown, awaitsAnswer, isAsking } = store.highlight.getState();
  if (store.world.isConcealed || awaitsAnswer || isAsking) return false;
  if (isTaught(store)) return listedAction !== undefined || shown.includes(remains);
  return remains === 'steps' && (listedAction !== undefined || store.activity.current.kind === 'sandbox');
}

/** The action that the guide lists, or else the one that it would list. */
export function currentAction({ highlight, world, deck }: Store): ActionRecord | undefined {
  const { listedAction, previousSlideUs = -1 } = highlight.getState();
  if (listedAction !== undefined) return world.get('actions', String(listedAction));
  const action = leadingAction(actionsOf(world));
  // Until a slide's own action begins, the latest is that of an earlier slide.
  const isEarlier = deck.state.getState().change && action?.steps.every(({ atUs }) => atUs <= previousSlideUs);
  return action?.kind === 'import' || isEarlier ? undefined : action;
}

/** The current action, if its remains are shown. */
export const shownAction = (store: Store, remains: Remains): ActionRecord | undefined =>
  showsRemains(store, remains) ? currentAction(store) : undefined;

/** The action whose deleted pods leave traces. A lesson's step gets those of the events that it explains. */
export function tracedAction(store: Store): ActionRecord | undefined {
  const { explainsFromUs } = store.highlight.getState();
  const action = explainsFromUs === undefined ? undefined : currentAction(store);
  return action?.steps.some(({ untilUs }) => untilUs >= explainsFromUs!) ? action : shownAction(store, 'traces');
}

/** Renders again whenever something that the stage's motion depends on changes what `read` returns. */
export function useStageValue<T>(read: (store: Store) => T): T {
  const store = useAppStore();
  const select = (): T => read(store);
  useStore(store.highlight, select);
  useStore(store.activity.state, select);
  useStore(store.storyPlayer.state, select);
  useStore(store.deck.state, select);
  return useStore(store.playback, select);
}
