// Keeps the hand-ins of the teacher's table. They have students' names, so they aren't part of a backup.
import { translate } from '../../../app/i18n/index.ts';
import { keep, kept, store } from '../../../app/state/index.ts';
import { StorageWarning } from '../../../app/state/storage/storage-warning.ts';
import type { Grader, Input } from './grader.ts';

/** It has an `Input` as JSON on each line. */
const KEY = 'kubeglass.grades';
/** Leaves room for other work in localStorage, which holds about 5 million characters. */
const MAX_LENGTH = 2_500_000;

const storedLines = (): string[] => kept(KEY)?.split('\n') ?? [];

function addLine(grader: Grader, line: string): void {
  try {
    const input = JSON.parse(line) as Input;
    if ('text' in input) grader.add(input.source, input.text);
    else if ('group' in input) grader.regroup(input.keys, input.group);
    else grader.addUnread(input.source, input.reason, input.detail);
  } catch {
    // A damaged line doesn't cost the others.
  }
}

/** Adds to what other tabs have stored. An empty table removes all of it. Returns false if storage refuses. */
function save(inputs: readonly Input[]): boolean {
  if (inputs.length === 0) return (keep(KEY, undefined), true);
  const text = [...new Set([...storedLines(), ...inputs.map((input) => JSON.stringify(input))])].join('\n');
  return text.length <= MAX_LENGTH && keep(KEY, text);
}

/** Fills the table from storage, which grades its hand-ins again, and from then on saves it. */
export function keepTable(grader: Grader): void {
  for (const line of storedLines()) addLine(grader, line);
  const warning = new StorageWarning((notice) => store().tell(notice));
  grader.inputs.subscribe((inputs) =>
    warning.report(!save(inputs), { key: 'refused', params: { message: translate('homework')('grade.notSaved') } }),
  );
}
