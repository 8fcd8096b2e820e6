import { commandOf } from '../../lesson/logic/actions.ts';
import type { Action } from '../../lesson/logic/schema.ts';
import { durationUs } from '../../lesson/logic/values.ts';
import type { SlideCluster } from '../../../protocol/index.ts';
import { when } from '../../../app/state/waiting.ts';
import { Store, TERMINAL } from '../../../app/state/index.ts';
import { memorySessions } from '../../../app/state/session/index.ts';

const SECOND_US = 1_000_000;
/** A command that runs longer than this is interrupted, as in `kubeglass lesson check`. */
const COMMAND_TIMEOUT_US = 90 * SECOND_US;

/** Runs a cluster out of sight and as fast as possible, in a simulation of its own. Close it after use. */
export class Recorder {
  readonly store: Store;
  private readonly stopped: Promise<never>;

  /** Everything that is under way rejects when `signal` is aborted or the simulation fails. */
  constructor(page: Store, signal: AbortSignal) {
    const nextFrame = (callback: () => void): void => queueMicrotask(callback);
    const connect = page.options.connectUnseen ?? page.options.connect;
    this.store = new Store({
      ...page.options,
      connect,
      attach: undefined,
      saved: memorySessions(),
      beside: page,
      nextFrame,
    });
    this.stopped = new Promise((_, reject) => {
      signal.throwIfAborted();
      signal.addEventListener('abort', () => reject(signal.reason as Error));
      this.store.notices.subscribe(({ notices }) => {
        const error = notices.find(({ tone }) => tone === 'error');
        if (error) reject(new Error(error.key));
      });
    });
    this.stopped.catch(() => undefined);
  }

  get nowUs(): number {
    return this.store.playback.getState().nowUs;
  }

  /** What has happened so far. */
  get cluster(): SlideCluster {
    return this.store.deck.cluster();
  }

  async start(cluster: SlideCluster): Promise<void> {
    this.store.session.start({ version: 1, ...cluster }, { paused: true });
    await this.unlessStopped(when(this.store, ({ ready }) => ready));
  }

  close(): void {
    this.store.session.close();
  }

  unlessStopped<T>(work: Promise<T>): Promise<T> {
    return Promise.race([work, this.stopped]);
  }

  async advance(us: number): Promise<void> {
    const toUs = this.nowUs + us;
    this.store.clock({ type: 'advance', toUs });
    await this.unlessStopped(when(this.store, ({ nowUs }) => nowUs >= toUs));
  }

  /** Lets time pass until a condition is true, in steps that grow with the wait. Resolves to whether it is. */
  async until(holds: () => boolean, mostUs: number): Promise<boolean> {
    const fromUs = this.nowUs;
    while (!holds()) {
      const passedUs = this.nowUs - fromUs;
      if (passedUs >= mostUs) return false;
      const stepUs = Math.min(Math.max(SECOND_US, passedUs / 30), Math.max(SECOND_US / 10, passedUs / 10));
      await this.advance(Math.round(stepUs));
    }
    return true;
  }

  /** Starts an action, and returns a function that says whether it has ended. */
  begin(action: Action, terminal: string = TERMINAL): () => boolean {
    let hasEnded = false;
    const end = (): void => void (hasEnded = true);
    this.store.session.command(commandOf(action, terminal)!).then(end, end);
    return () => hasEnded;
  }

  /** Performs an action and waits for its end. `watch` is called as time passes. */
  async perform(action: Action, watch: () => void): Promise<void> {
    if (typeof action === 'object' && 'sleep' in action)
      return void (await this.until(() => (watch(), false), durationUs(action.sleep)));
    const hasEnded = this.begin(action);
    await this.advance(1_000);
    if ((await this.until(() => (watch(), hasEnded()), COMMAND_TIMEOUT_US)) || typeof action !== 'string') return;
    void this.store.session.command({ type: 'terminal', terminal: TERMINAL, input: '\u0003' }).catch(() => undefined);
    await this.until(hasEnded, SECOND_US);
  }
}
