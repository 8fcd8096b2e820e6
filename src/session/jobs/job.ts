/**
 * Work that may block its thread for a long time, and so runs in a Web Worker or a Node.js thread. A feature declares
 * one by exporting `job` from `logic/NAME.job.ts`. The input, the progress and the result are copied between threads.
 */
export type Job<Input, Result, Progress = never> = (input: Input, report: (progress: Progress) => void) => Result;

/** Without `input`, the worker only loads the job's code. */
export interface JobRequest<Input = unknown> {
  readonly type: 'job';
  readonly name: string;
  readonly input?: Input;
}

/** `job-started` means that the worker has loaded the job's code. */
export type JobReply<Result = unknown, Progress = unknown> =
  | { readonly type: 'job-started' }
  | { readonly type: 'job-progress'; readonly progress: Progress }
  | { readonly type: 'job-done'; readonly result: Result }
  | { readonly type: 'job-failed'; readonly message: string };

/** The exports of a job's file. */
export interface JobFile {
  readonly job: Job<unknown, unknown, unknown>;
}

/** Functions that import a job's file, by its path, as `import.meta.glob` returns them. */
export type JobFiles = Readonly<Record<string, () => Promise<JobFile>>>;

/** Answers a request in the worker. Never rejects. */
export async function answerJob(
  files: JobFiles,
  { name, input }: JobRequest,
  post: (reply: JobReply) => void,
): Promise<void> {
  try {
    const path = Object.keys(files).find((file) => file.endsWith(`/${name}.job.ts`));
    if (path === undefined) throw new Error(`there is no job named "${name}"`);
    const { job } = await files[path]!();
    if (input === undefined) return;
    post({ type: 'job-started' });
    post({ type: 'job-done', result: job(input, (progress) => post({ type: 'job-progress', progress })) });
  } catch (error) {
    post({ type: 'job-failed', message: error instanceof Error ? error.message : String(error) });
  }
}
