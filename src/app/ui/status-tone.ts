import type { Tone } from './Glyph.tsx';

const FAILURES = /BackOff|Err|Error|Failed|Evicted|OutOf|OOMKilled|ExitCode|Signal|Invalid|DeadlineExceeded|Lost/;
const WELL = new Set(['Running', 'Ready', 'Bound', 'Available', 'Active']);
const DONE = new Set(['Succeeded', 'Completed', 'Complete', 'Terminating', 'Released']);

/** The tone for a STATUS value of `kubectl get`. A healthy status counts as waiting unless `ready` is true. */
export function statusTone(word: string, ready = true): Tone {
  if (FAILURES.test(word)) return 'bad';
  if (WELL.has(word)) return ready ? 'ok' : 'wait';
  if (DONE.has(word)) return 'done';
  return word === 'Unknown' ? 'lost' : 'wait';
}
