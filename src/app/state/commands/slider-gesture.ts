import { createStore } from 'zustand/vanilla';
import type { SimulationCommand } from '../../../protocol/index.ts';
import { listsActions } from './act-and-notify.ts';
import type { Store } from '../store.ts';

/** The least real time between two commands. Values that the hand passes in between are never sent. */
const GAP_MS = 60;
/** Key presses that are closer than this belong to one gesture. */
const KEY_GAP_MS = 400;

/** What a slider does. */
export interface SliderAction {
  /** The command that sets a value, and the line that its notice shows. */
  commandOf(value: number): { readonly command: SimulationCommand; readonly code: string };
  /** The most virtual time that its effect needs. This time races. */
  readonly effectUs: number;
  /** Leaves out the notice that confirms a gesture. */
  readonly isQuiet?: boolean;
}

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Applies a slider's value while it moves. The latest value wins, and a gesture is one undo step and confirmed once. */
export class SliderGesture {
  /** The value under the hand, or undefined between gestures. */
  readonly value = createStore<number | undefined>()(() => undefined);
  private readonly store: Store;
  private isHeld = false;
  private keyEndsMs = 0;

  constructor(store: Store) {
    this.store = store;
  }

  /** A pointer grabs or releases the slider. */
  readonly hold = (isHeld: boolean): void => {
    this.isHeld = isHeld;
  };

  move(value: number, action: SliderAction): void {
    const isRunning = this.value.getState() !== undefined;
    this.keyEndsMs = this.isHeld ? 0 : performance.now() + KEY_GAP_MS;
    this.value.setState(value, true);
    if (!isRunning) void this.run(action);
  }

  private async run(action: SliderAction): Promise<void> {
    const { store } = this;
    store.playback.setState({ sliding: true });
    try {
      const code = await this.follow(action);
      if (code !== undefined && !action.isQuiet && !listsActions(store))
        store.tell({ tone: 'done', key: 'done', params: {}, code });
    } finally {
      this.value.setState(undefined, true);
      store.playback.setState({ sliding: false });
    }
  }

  /** Sends values until the gesture is over. Returns the last command's line, or undefined if it failed. */
  private async follow(action: SliderAction): Promise<string | undefined> {
    let [sent, done]: [number?, (string | undefined)?] = [];
    while (this.value.getState() !== sent || this.isHeld || performance.now() < this.keyEndsMs) {
      const value = this.value.getState()!;
      if (value === sent) await this.nextMove();
      else [done] = await Promise.all([this.send(value, action, sent !== undefined), sleep(GAP_MS)]);
      sent = value;
    }
    return done;
  }

  /** Resolves when the value changes, or after a moment, because the gesture may have ended. */
  private async nextMove(): Promise<void> {
    let stop: (() => void) | undefined;
    await Promise.race([sleep(GAP_MS), new Promise((resolve) => (stop = this.value.subscribe(resolve)))]);
    stop?.();
  }

  private async send(value: number, action: SliderAction, continues: boolean): Promise<string | undefined> {
    const { store } = this;
    const { command, code } = action.commandOf(value);
    store.session.advise({ type: 'rush', forUs: action.effectUs });
    const result = await store.actAndNotify(command, code, true);
    if (result && continues) store.branches.joinToPrevious(command);
    return result?.exitCode === 0 ? code : undefined;
  }
}
