import { commandOf, describeAction } from '../../logic/actions.ts';
import type { Action } from '../../logic/schema.ts';
import { durationUs } from '../../logic/values.ts';
import { Interrupted } from '../../../../app/state/session/index.ts';
import { TERMINAL, type Store } from '../../../../app/state/index.ts';

/** A command that reads the keyboard, or runs until Ctrl+C. */
const INTERACTIVE = /\s(-it|-ti|--stdin|-w|--watch)(\s[^&]*)?$|^ssh \S+$/;

const DOUBLE_TAP_MS = 500;

const lastRuns = new WeakMap<Store, { readonly text: string; readonly atMs: number }>();

/** Whether a button has just started this command, or it's still waiting or running. A second run would often fail. */
function isUnderWay(store: Store, text: string): boolean {
  const last = lastRuns.get(store);
  const isJustPressed = last?.text === text && performance.now() - last.atMs < DOUBLE_TAP_MS;
  return isJustPressed || store.transcript.getState().unfinished.has(text.trim());
}

/**
 * Does what a button in the guide says, visibly and in the present. With `keepsFocus`, the terminal gets the focus only
 * for an interactive command.
 */
export function performVisibly(store: Store, action: Action, keepsFocus = false): void {
  // A step may be showing a past moment, where a command would start a new branch.
  store.storyPlayer.over();
  store.toPresent();
  if (typeof action !== 'string') {
    const command = commandOf(action, TERMINAL);
    return void (command && store.actAndNotify(command, describeAction(action)));
  }
  const text = action.trimEnd();
  if (isUnderWay(store, text)) return store.settings.getState().change({ drawerOpen: true, drawerPanel: 'terminal' });
  lastRuns.set(store, { text, atMs: performance.now() });
  const isOneLine = !text.includes('\n');
  store.offerLine(isOneLine ? text : '', isOneLine, !keepsFocus || INTERACTIVE.test(text));
  if (!isOneLine) store.type(`${text}\n`);
}

/** Performs an action without opening anything, and resolves when it has ended or another branch has started. */
export async function performQuietly(store: Store, action: Action, terminal: string = TERMINAL): Promise<void> {
  if (typeof action === 'object' && 'sleep' in action) return sleep(store, durationUs(action.sleep));
  try {
    await store.act(commandOf(action, terminal)!);
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
  }
}

function sleep({ playback }: Store, us: number): Promise<void> {
  const { nowUs, topology } = playback.getState();
  return new Promise((resolve) => {
    const stop = playback.subscribe((state) => {
      if (state.nowUs < nowUs + us && state.topology === topology) return;
      stop();
      resolve();
    });
  });
}
