import type { ImportFile, ImportOptions, ImportReply, ImportRequest } from '../../../protocol/import.ts';

export type TrialEvent = ImportReply | { readonly type: 'crashed'; readonly message: string };

/** A simulation worker also sends messages that aren't about the import, such as heartbeats. */
const isReply = (message: { readonly type: string }): message is ImportReply =>
  ['refused', 'planned', 'imported'].includes(message.type);

/** Tries imports in workers, each in its own, so that ending the worker cancels it. */
export class TrialRunner {
  private readonly openWorker: () => Worker;
  /** A worker that is loading the import's code. `isLoading` is true until it has answered the empty request. */
  private spare: { readonly worker: Worker; isLoading: boolean } | undefined;

  constructor(openWorker: () => Worker) {
    this.openWorker = openWorker;
  }

  /** Starts a worker before there are files. An empty request makes it load the code. */
  warmUp(): void {
    const spare = { worker: this.openWorker(), isLoading: true };
    this.spare = spare;
    spare.worker.onmessage = ({ data }) => void (spare.isLoading &&= !isReply(data));
    // The next worker will fail too, and report the error.
    spare.worker.onerror = (event) => (event.preventDefault(), this.close());
    spare.worker.postMessage({ type: 'import', files: [], options: {} } satisfies ImportRequest);
  }

  /** Returns a function that cancels the trial. `listen` is never called after that. */
  run(files: readonly ImportFile[], options: ImportOptions, listen: (event: TrialEvent) => void): () => void {
    const { worker, isLoading } = this.spare ?? { worker: this.openWorker(), isLoading: false };
    this.spare = undefined;
    let isWaiting = isLoading;
    const send = (): void => {
      isWaiting = false;
      worker.postMessage({ type: 'import', files, options } satisfies ImportRequest);
    };
    const end = (): void => {
      worker.onmessage = worker.onerror = null;
      worker.terminate();
    };
    worker.onmessage = ({ data }) => {
      if (!isReply(data)) return;
      if (isWaiting) return send();
      if (data.type !== 'planned') end();
      listen(data);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      end();
      listen({ type: 'crashed', message: event.message ?? '' });
    };
    // A worker that is still loading may answer two requests in either order.
    if (!isWaiting) send();
    return end;
  }

  close(): void {
    this.spare?.worker.terminate();
    this.spare = undefined;
  }
}
