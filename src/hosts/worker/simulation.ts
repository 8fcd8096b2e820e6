import {
  buffersOf,
  shop,
  type Foresight,
  type SessionFile,
  type HostMessage,
  type ViewerMessage,
  type WorkerName,
} from '../../protocol/index.ts';
import { answerJob, type JobFile, type JobRequest } from '../../session/jobs/job.ts';
import { WorkerHost } from './worker-host.ts';
import { modulesForCommand, modulesForTopology } from '../../simulation/cluster/required-modules.ts';

const jobs = import.meta.glob<JobFile>('../../features/*/logic/*.job.ts');

/** A prefetched session and its buffered messages. Null if there is none or the page has started it. */
let prefetched: { readonly session: SessionFile; readonly untold: HostMessage[] } | null = null;

/** Nested 0 ms timers are clamped to 4 ms, adding about a tenth to a large cluster's startup. A channel avoids that. */
const soon = new MessageChannel();
let next: (() => void) | undefined;
soon.port1.onmessage = () => next?.();
function later(callback: () => void, delayMs: number): void {
  if (delayMs > 0) return void setTimeout(callback, delayMs);
  next = callback;
  soon.port2.postMessage(null);
}

const workerHost = new WorkerHost({
  post,
  heartbeat(heartbeat) {
    if (!prefetched) self.postMessage(heartbeat);
  },
  nowMs: () => performance.now(),
  // Vite replaces this with true under `npm run dev`, and with false in a build.
  freeze: import.meta.env.DEV,
  later,
});

function post(message: HostMessage): void {
  if (prefetched) return void prefetched.untold.push(message);
  self.postMessage(message, { transfer: message.type === 'frame' ? buffersOf(message.fleet) : [] });
}

const isSame = (one: SessionFile, other: SessionFile): boolean => JSON.stringify(one) === JSON.stringify(other);

/** Starts a session ahead of time, replacing any earlier prefetched session. */
function prefetch(session: SessionFile): void {
  if (prefetched && isSame(session, prefetched.session)) return;
  drop();
  prefetched = { session, untold: [] };
  workerHost.receive({ type: 'start', session });
}

function drop(): void {
  prefetched = null;
  workerHost.forget();
}

/**
 * If the message starts the prefetched session, sends its buffered messages and returns true. Starting a different
 * session discards whichever one the worker had.
 */
function isBegun(message: ViewerMessage): boolean {
  if (message.type !== 'start') return false;
  if (!prefetched || !isSame(prefetched.session, message.session)) {
    drop();
    return false;
  }
  const { untold } = prefetched;
  prefetched = null;
  // Skip the progress messages if the session is already ready.
  const isReady = untold.some(({ type }) => type === 'reset');
  for (const said of untold) if (!isReady || said.type !== 'progress') post(said);
  return true;
}

/** A worker that runs out of memory dies without an event. The page detects that when the worker's lock is released. */
function tellLife(): void {
  const lock = `kubeglass worker ${performance.timeOrigin} ${Math.random()}`;
  // The Web Locks API exists only in secure contexts.
  void (navigator.locks as LockManager | undefined)
    ?.request(lock, () => {
      self.postMessage({ type: 'lives', lock } satisfies HostMessage);
      return new Promise(() => undefined);
    })
    .catch(() => undefined);
}

/** Jobs use this worker, because a worker of their own would put the simulation in the build twice. */
function startJob(request: JobRequest): void {
  drop();
  void answerJob(jobs, request, (reply) => self.postMessage(reply));
}

self.onmessage = ({ data }: MessageEvent<ViewerMessage | Foresight | JobRequest>) => {
  if (data.type === 'job') return startJob(data);
  if (data.type === 'foresee') return prefetch(data.session);
  if (data.type === 'start') tellLife();
  if (!isBegun(data)) workerHost.receive(data);
};

if (self.name === ('first visit' satisfies WorkerName)) {
  // The replay would otherwise stop for each of these in turn. It reports a failed download when it needs the module.
  const modules = [
    ...modulesForTopology(shop.topology),
    ...shop.commands.flatMap(({ command }) => modulesForCommand(command)),
  ];
  for (const module of modules)
    void module.download().then(
      (value) => module.provide(value),
      () => undefined,
    );
  prefetch(shop);
}
