import { SECOND_US } from '../../../protocol/time.ts';
import { type Action, type ClusterView, commandOf, type Script, type ScriptTarget } from '../../lesson/logic/index.ts';
import { viewOf } from '../../lesson/page/index.ts';
import type { SlideCluster } from '../../../protocol/index.ts';
import { when } from '../../../app/state/time/waiting.ts';
import { Store, TERMINAL } from '../../../app/state/index.ts';
import { type HostPort, memorySessions } from '../../../app/state/session/index.ts';

/** Runs a cluster out of sight and as fast as possible, in a simulation of its own. Close it after use. */
export class Recorder implements ScriptTarget {
  readonly store: Store;
  private port: HostPort | undefined;
  private readonly stopped: Promise<never>;

  /** Everything that is under way rejects when `signal` is aborted or the simulation fails. */
  constructor(page: Store, signal: AbortSignal) {
    const nextFrame = (callback: () => void): void => queueMicrotask(callback);
    const connect = page.options.connectUnseen ?? page.options.connect;
    this.store = new Store({
      ...page.options,
      connect: (listener) => (this.port = connect(listener)),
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

  async open(cluster: SlideCluster): Promise<void> {
    this.store.session.start({ version: 1, ...cluster }, { paused: true });
    await this.unlessStopped(when(this.store, ({ ready }) => ready));
  }

  /** Leaves the simulation's worker to the page, which replays the recording much sooner in it. Call it before `close`. */
  async handOver(): Promise<void> {
    // Replies come in order, so none is outstanding after this one.
    await this.unlessStopped(this.store.session.ask({ about: 'details', actor: '', topic: '' }));
    this.port?.spare?.();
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

  async play<T>(script: Script<T>): Promise<T> {
    let next = script.next();
    for (; !next.done; next = script.next()) await this.advance(next.value);
    return next.value;
  }

  get view(): ClusterView {
    return viewOf(this.store);
  }

  /** Each step is a round trip to the worker, so long waits take larger ones. */
  maxStepUs(waitedUs: number): number {
    return Math.max(SECOND_US, waitedUs / 30);
  }

  start(action: Action, terminal: string = TERMINAL): () => boolean {
    let hasEnded = false;
    const end = (): void => void (hasEnded = true);
    this.store.session.command(commandOf(action, terminal)!).then(end, end);
    return () => hasEnded;
  }

  interrupt(): void {
    void this.store.session.command({ type: 'terminal', terminal: TERMINAL, input: '\u0003' }).catch(() => undefined);
  }
}
