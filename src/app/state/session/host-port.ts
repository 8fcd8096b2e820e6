import type { HostMessage, ViewerMessage } from '../../../protocol/index.ts';
import { monitorWorker } from './worker-monitor.ts';

/** Receives a host's messages. `failed` means that the host itself broke, for example a worker that can't load. */
export interface HostListener {
  message(message: HostMessage): void;
  failed(reason: string): void;
}

/** A connection to a host. Messages arrive in the order they were posted, and none arrive after `close`. */
export interface HostPort {
  post(message: ViewerMessage): void;
  close(): void;
  /** Lets the worker outlive `close` and serve the next session. Its clock must stand, with no reply outstanding. */
  spare?(): void;
}

/** Opens a connection to a new host. */
export type Connect = (listener: HostListener) => HostPort;

/** Calls back when a lock is released. */
function whenFree(lock: string, signal: AbortSignal, call: () => void): void {
  navigator.locks.request(lock, { signal }, () => void (signal.aborted || call())).catch(() => undefined);
}

/**
 * Uses a Web Worker as a host. `onSpare` takes over a worker that was spared. `patient` disables the liveness check,
 * for a worker that may be at a breakpoint.
 */
export function workerPort(
  worker: Worker,
  listener: HostListener,
  onSpare: (worker: Worker) => void,
  patient = false,
): HostPort {
  let isSpared = false;
  const monitor = patient
    ? undefined
    : monitorWorker(
        (message) => worker.postMessage(message),
        () => listener.failed('it stopped answering'),
      );
  const closed = new AbortController();
  worker.onmessage = ({ data }: MessageEvent<HostMessage>) => {
    if (data.type === 'lives')
      whenFree(data.lock, closed.signal, () => listener.failed('the worker stopped unexpectedly'));
    else if (monitor?.receive(data) !== true) listener.message(data);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    listener.failed(event.message || 'the worker could not be loaded');
  };
  worker.onmessageerror = () => listener.failed('a message of the worker could not be read');
  return {
    post: (message) => worker.postMessage(message),
    close: () => {
      monitor?.end();
      closed.abort();
      worker.onmessage = worker.onerror = worker.onmessageerror = null;
      if (isSpared) onSpare(worker);
      else worker.terminate();
    },
    spare: () => void (isSpared = true),
  };
}
