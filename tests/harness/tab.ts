import { memorySessions } from '../../src/app/state/session/index.ts';
import { Store, type StoreOptions } from '../../src/app/state/index.ts';
import { WorkerHost } from '../../src/hosts/worker/worker-host.ts';
import { describeCommand } from '../../src/protocol/index.ts';
import '../../src/simulation/cluster/preload.ts';

// Not from the registry, because the descriptors need a DOM. The player leads to every lesson, so its path is computed
// as in features.ts.
const [player] = Object.keys(import.meta.glob('../../src/features/*/page/load-player.ts'));
const loadSlidePlayer: StoreOptions['loadSlidePlayer'] = player
  ? async (store) => (await import(/* @vite-ignore */ player)).loadSlidePlayer(store)
  : undefined;

/** The page's store and its simulation worker in one process, without a DOM. */
export interface Tab {
  readonly store: Store;
  /** CPU time of this process in ms, so that other work on the machine doesn't shorten a run. */
  nowMs(): number;
  /**
   * Runs the simulation, and delivers its frames to the store, until the condition is true. After `timeoutMs` of real
   * time, it rejects with the condition and the tab's state.
   */
  until(holds: () => boolean, timeoutMs?: number): Promise<void>;
  close(): void;
}

export interface TabOptions extends Partial<StoreOptions> {
  /** The URL fragment to open, such as `#z=…`. By default the last saved session opens, or else a new one. */
  readonly hash?: string;
}

/** The host asks for the time very often, and the CPU time takes a system call, so a reading is reused this long. */
const READING_MS = 0.5;
const reading = { atMs: -Infinity, cpuMs: 0 };

function nowMs(): number {
  const atMs = process.uptime() * 1_000;
  if (atMs - reading.atMs < READING_MS) return reading.cpuMs;
  const { user, system } = process.cpuUsage();
  return Object.assign(reading, { atMs, cpuMs: (user + system) / 1_000 }).cpuMs;
}

/** Shorter than the time limit of a test with or without a DOM, whose error wouldn't say what the test waited for. */
const TIMEOUT_MS = 'document' in globalThis ? 50_000 : 150_000;

function stateOf({ playback, session, activity, notices }: Store): string {
  const { seed, ready, nowUs, playheadUs, clock, progress } = playback.getState();
  const state = {
    playback: { seed, ready, nowUs, playheadUs, clock, progress },
    startingSeed: session.next?.session.seed,
    activity: activity.current.kind,
    lastCommands: session.file.commands.slice(-3).map((one) => ({ ...one, command: describeCommand(one.command) })),
    notices: notices.getState().notices.map(({ key, params }) => ({ key, params })),
  };
  return JSON.stringify(state, null, 2);
}

/** Opens a session and waits for its first frame. Messages are cloned, as they are between real threads. */
export async function openTab(
  { hash = '', ...options }: TabOptions = {},
  createStore = (all: StoreOptions) => new Store(all),
): Promise<Tab> {
  // There are two while a session is starting, and each needs its own turns.
  const workers = new Set<{ tick?: () => void }>();
  let closed = false;
  const shown: (() => void)[] = [];
  const store = createStore({
    saved: memorySessions(),
    loadSlidePlayer,
    nextFrame: (callback) => void shown.push(callback),
    connect: (listener) => {
      const worker: { tick?: () => void } = {};
      workers.add(worker);
      const workerHost = new WorkerHost({
        post: (message) => listener.message(structuredClone(message)),
        nowMs,
        later: (callback) => void (worker.tick = callback),
      });
      return {
        post: (message) => workerHost.receive(structuredClone(message)),
        close: () => void workers.delete(worker),
      };
    },
    ...options,
  });
  const until = async (holds: () => boolean, timeoutMs = TIMEOUT_MS): Promise<void> => {
    // Fake timers don't affect the uptime.
    const deadlineAtMs = process.uptime() * 1_000 + timeoutMs;
    while (!holds()) {
      if (closed) throw new Error('The tab was closed before the condition became true.');
      if (process.uptime() * 1_000 > deadlineAtMs)
        throw new Error(`Still false after ${timeoutMs} ms: ${String(holds)}\n${stateOf(store)}`);
      for (const worker of workers) worker.tick?.();
      for (const callback of shown.splice(0)) callback();
      // Lets the page's promises and timers run.
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  await store.open(hash);
  await until(() => store.playback.getState().ready);
  const close = (): void => {
    closed = true;
    store.session.close();
  };
  return { store, nowMs, until, close };
}

/** A `connect` option for a tab whose simulations all run at once, as workers do. */
export const connectConcurrently: StoreOptions['connect'] = (listener) => {
  let isOpen = true;
  const soon = (callback: () => void): void => void setImmediate(() => isOpen && callback());
  const host = new WorkerHost({
    post: (message) => {
      const copy = structuredClone(message);
      soon(() => listener.message(copy));
    },
    nowMs: () => performance.now(),
    later: soon,
  });
  return { post: (message) => host.receive(structuredClone(message)), close: () => void (isOpen = false) };
};
