import type { JobReply, JobRequest } from '../../src/session/jobs/job.ts';

/** A job worker that answers only when the test says so. */
export class ManualWorker<Input, Result, Progress = never> {
  /** Everything that it was asked to run. */
  readonly inputs: Input[] = [];
  /** The input that it hasn't answered yet. */
  input: Input | undefined;
  isEnded = false;
  onmessage: ((event: { readonly data: unknown }) => void) | null = null;
  onerror: ((event: { readonly message: string }) => void) | null = null;

  postMessage({ input }: JobRequest): void {
    if (input !== undefined) this.inputs.push((this.input = structuredClone(input) as Input));
  }

  terminate(): void {
    this.isEnded = true;
  }

  send(data: JobReply<Result, Progress> | { readonly type: 'heartbeat' }): void {
    this.onmessage?.({ data });
  }

  report(progress: Progress): void {
    this.send({ type: 'job-progress', progress });
  }

  finish(result: Result): void {
    this.input = undefined;
    this.send({ type: 'job-done', result });
  }

  crash(message: string): void {
    this.onerror?.({ message });
  }
}
