import { store } from '../state/index.ts';
import { isPressedIn, useKeyBindings } from '../ui/index.ts';
import { TAKES_SPACE } from '../ui/takes-letters.ts';
import type { PageActions } from './palette/choice.ts';
import { stepClock } from '../state/time/close-look.ts';

const isReady = (): boolean => store().playback.getState().ready;

/** The keys that work wherever the focus is. */
export function usePageKeys(actions: PageActions): void {
  useKeyBindings('page', {
    '?': actions.keyMap,
    t: actions.text,
    '`': () => store().offerLine(),
    ' ': (event) => isReady() && !isPressedIn(event, TAKES_SPACE) && void store().replay.toggle(),
    '.': () => isReady() && stepClock('step'),
    ',': () => isReady() && stepClock('next'),
  });
  useKeyBindings('overlay', { 'mod+k': (event) => !event.shiftKey && actions.palette() });
}
