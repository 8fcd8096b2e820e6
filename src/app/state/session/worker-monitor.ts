import type { HostMessage, ViewerMessage } from '../../../protocol/index.ts';

/** The request ID for pings. Sessions never use it. */
const PING_ID = 0;
const CHECK_MS = 5_000;
/** The worker is considered dead after this many silent checks. A sleeping computer counts as only one check. */
const MAX_SILENT_CHECKS = 12;

export interface WorkerMonitor {
  /** Records a message from the worker. Returns true if it was only the reply to a ping. */
  receive(message: HostMessage): boolean;
  end(): void;
}

/**
 * Pings a silent worker, because one that runs out of memory dies without an event. Building a cluster can keep a
 * worker busy for minutes, so the check is active only while a cluster is being shown.
 */
export function monitorWorker(post: (message: ViewerMessage) => void, dead: () => void): WorkerMonitor {
  let silent = 0;
  let shows = false;
  const timer = setInterval(() => {
    if (!shows) return;
    if (++silent > MAX_SILENT_CHECKS) return (clearInterval(timer), dead());
    if (silent === 2) post({ type: 'ask', id: PING_ID, question: { about: 'details', actor: '', topic: '' } });
  }, CHECK_MS);
  return {
    receive: (message) => {
      silent = 0;
      if (message.type === 'frame') shows = true;
      else if (message.type === 'progress') shows = message.done && shows;
      return message.type === 'answer' && message.id === PING_ID;
    },
    end: () => clearInterval(timer),
  };
}
