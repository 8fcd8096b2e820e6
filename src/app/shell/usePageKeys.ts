import { useEffect, useRef } from 'react';
import { hasLesson, pageState, store } from '../state/index.ts';
import { isPressedIn, useKeyBindings } from '../ui/index.ts';
import type { PageActions } from './palette/choice.ts';

/** Space activates or moves these. */
const TAKES_SPACE =
  'button, a, summary, [role="button"], [role="tab"], [role="slider"], [role="separator"], [data-target]';

const isReady = (): boolean => store().playback.getState().ready;

/** The keys that work wherever the focus is. */
export function usePageKeys(actions: PageActions): void {
  const hasPresented = useRef(false);
  useEffect(() => pageState.subscribe(({ presenting }) => void (hasPresented.current ||= presenting)), []);
  // A clicker's start button sends F5. For someone who has nothing to present, it still reloads the page.
  const start = (): boolean => {
    const { activity, deck } = store();
    if (deck.slides.length === 0 && !hasPresented.current) return false;
    const { at, shown } = deck.state.getState();
    if (!shown && !hasLesson(activity.current)) void deck.show(Math.max(0, at));
    actions.present();
    return true;
  };
  useKeyBindings('page', {
    F5: start,
    '?': actions.keyMap,
    f: () => !store().playback.getState().isLocked && void actions.present(),
    t: actions.text,
    '`': () => store().offerLine(),
    ' ': (event) => isReady() && !isPressedIn(event, TAKES_SPACE) && void store().replay.toggle(),
    '.': () => isReady() && void store().clock({ type: 'step' }),
    ',': () => isReady() && void store().clock({ type: 'next' }),
  });
  // In the terminal, Ctrl K deletes the rest of the line, as in any shell.
  useKeyBindings('overlay', {
    'mod+k': (event) => !event.shiftKey && !(event.ctrlKey && isPressedIn(event, '.xterm')) && actions.palette(),
  });
}
