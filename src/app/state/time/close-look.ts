import { createStore, useStore } from 'zustand';
import { store } from '../page.ts';

/** The ways of following single messages, other than a story. */
export const closeLook = createStore(() => ({ isStepping: false, isZoomed: false }));

/** Advances by one message or event. The user counts as stepping until the clock runs again. */
export function stepClock(type: 'step' | 'next'): void {
  const { playback } = store();
  store().clock({ type });
  if (closeLook.getState().isStepping) return;
  closeLook.setState({ isStepping: true });
  const stop = playback.subscribe(({ clock, branch }, before) => {
    if (branch === before.branch && (clock.paused || !before.clock.paused)) return;
    stop();
    closeLook.setState({ isStepping: false });
  });
}

/** Whether someone is following single messages. Only then do milliseconds and the exact speed matter. */
export function useCloseLook(): boolean {
  const hasStory = useStore(store().storyPlayer.state, ({ story }) => story !== null);
  return useStore(closeLook, ({ isStepping, isZoomed }) => isStepping || isZoomed) || hasStory;
}
