import { useEffect, useRef } from 'react';
import { kept, hasLesson, pageState, store } from '../../../app/state/index.ts';
import { useKeyBindings } from '../../../app/ui/index.ts';
import { present } from './actions.ts';
import { reconnectNotes } from './notes.ts';
import { lazyAction } from '../../../app/ui/lazy.tsx';

const returnToPlace = lazyAction(() => import('./present/place.ts').then((module) => module.returnToPlace));

function resume(): void {
  const key = 'kubeglass.presented-slide';
  if (kept(key, 'tab') ?? kept(key)) void returnToPlace(location.hash !== '');
}

/** Binds the keys that start a presentation, resumes one after a reload, and reconnects the presenter window. */
export function useSlidesStartup(): void {
  const hasPresented = useRef(false);
  useEffect(() => pageState.subscribe(({ presenting }) => void (hasPresented.current ||= presenting)), []);
  useEffect(reconnectNotes, []);
  useEffect(resume, []);
  // A clicker's start button sends F5. For someone who has nothing to present, it still reloads the page.
  const start = (): boolean => {
    const { activity, deck } = store();
    if (deck.slides.length === 0 && !hasPresented.current) return false;
    const { at, shown } = deck.state.getState();
    if (!shown && !hasLesson(activity.current)) void deck.show(Math.max(0, at));
    present();
    return true;
  };
  useKeyBindings('page', { F5: start, f: () => !store().playback.getState().isLocked && void present() });
}
