import { store } from '../../state/index.ts';
import { useKeyBindings } from '../../ui/index.ts';

const whenReady = (run: (event: KeyboardEvent) => unknown) => (event: KeyboardEvent) =>
  store().playback.getState().ready && void run(event);

/** Ctrl/⌘ Z undoes, and with Shift it redoes. B bookmarks the moment on the screen. */
export function useTimeKeys(onMoments: () => void): void {
  const { branches } = store();
  useKeyBindings('page', {
    'mod+z': whenReady(({ shiftKey }) => (shiftKey ? branches.redo() : branches.undo())),
    'mod+y': whenReady(() => branches.redo()),
    b: whenReady(() => store().playback.getState().isLocked || onMoments()),
  });
}
