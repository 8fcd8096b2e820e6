import { useEffect, useState } from 'react';
import type { ImportOptions, ImportRefusal, ImportResult, ImportSummary } from '../logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { store } from '../../../app/state/index.ts';
import type { FileSource } from '../../../app/ui/dropped-files.ts';
import { type Input, readInput } from './read-input.ts';
import { runTrial, type TrialEvent, type TrialRunner, trialRunner } from './trial-runner.ts';

/** How long the options must stay the same before they're tried, so that typing doesn't start a worker per key. */
const TYPING_MS = 300;

export type Failure =
  | ImportRefusal
  | { readonly code: 'too-large'; readonly limit: 'entries' }
  | { readonly code: 'crashed'; readonly message: string };

export interface Trial {
  readonly input?: Input;
  /** The latest summary of these files. It stays while other options are tried. */
  readonly summary?: ImportSummary;
  /** The session before its trial. Set only if it's for the current options, as are `result` and `failure`. */
  readonly planned?: SessionFile;
  readonly result?: ImportResult;
  readonly failure?: Failure;
}

/** A runner whose first worker starts as soon as the dialog opens. */
export function useRunner(): TrialRunner {
  const [runner] = useState(trialRunner);
  useEffect(() => {
    runner.warmUp();
    return () => runner.close();
  }, [runner]);
  return runner;
}

function useInput(sources: readonly FileSource[]) {
  const [input, setInput] = useState<Awaited<ReturnType<typeof readInput>>>();
  useEffect(() => {
    const reading = new AbortController();
    readInput(sources, reading.signal).then(
      (read) => reading.signal.aborted || setInput(read),
      (error: unknown) => reading.signal.aborted || reportError(error),
    );
    return () => reading.abort();
  }, [sources]);
  return input;
}

interface Progress extends Trial {
  readonly options?: ImportOptions;
}

function advance({ summary }: Progress, event: TrialEvent, options: ImportOptions): Progress {
  if (event.type === 'planned') return { options, summary: event.summary, planned: event.session };
  if (event.type === 'imported') return { options, summary: event.result.summary, result: event.result };
  return { options, summary, failure: event.type === 'refused' ? event.refusal : { code: 'crashed', ...event } };
}

/**
 * Reads the files and tries to import them, again for each new `options` object. Nothing is tried while `options` is
 * undefined. `sources` must not change while the component is mounted.
 */
export function useTrial(runner: TrialRunner, sources: readonly FileSource[], options?: ImportOptions): Trial {
  const input = useInput(sources);
  const [progress, setProgress] = useState<Progress>({});
  const [firstOptions] = useState(options);
  useEffect(() => {
    if (typeof input !== 'object' || !options) return undefined;
    let cancel: (() => void) | undefined;
    const listen = (event: TrialEvent): void => {
      // Opening a session takes as long as its trial, so the two run side by side.
      if (event.type === 'planned') store().prefetch(event.session);
      setProgress((before) => advance(before, event, options));
    };
    const start = (): void => void (cancel = runTrial(runner, { files: input.files, options }, listen));
    const timer = setTimeout(start, options === firstOptions ? 0 : TYPING_MS);
    return () => (clearTimeout(timer), cancel?.());
  }, [runner, input, options, firstOptions]);
  if (typeof input === 'string') return { failure: { code: 'too-large', limit: input } };
  return progress.options === options ? { ...progress, input } : { input, summary: progress.summary };
}
