import type { LoggedCommand, SimulationCommand } from '../../../protocol/index.ts';
import { commandOf, type Lesson } from '../../lesson/logic/index.ts';
import type { Counted } from './students.ts';

/** Logs with different times are compared if they have this many different commands that the lesson doesn't supply, … */
const MIN_OWN_COMMANDS = 4;
/** … or fewer with this many characters. Students who work alone often type the same short commands. */
const MIN_OWN_LENGTH = 200;
/** While the clock is paused at the start of a lesson, everyone's commands have the same time. */
const START_US = 1_000_000;

/** UIDs, IP addresses, node names, and the random part of a generated name. */
const GENERATED =
  /\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b\d{1,3}(\.\d{1,3}){3}\b|\bnode-\d+\b|\b[a-z][a-z\d-]{0,200}-[bcdfghj-np-tv-xz24-9]{5}\b|\{\{\w+\}\}/g;

function textOf(command: SimulationCommand): string {
  if (command.type === 'terminal') return command.input;
  if (command.type === 'kubectl') return `kubectl ${command.line.replace(/^kubectl /, '')} ${command.stdin ?? ''}`;
  if ('manifest' in command && command.type !== 'fault') return command.manifest;
  if (command.type === 'editor') return command.text ?? '';
  return JSON.stringify(Object.entries(command).sort(([a], [b]) => (a < b ? -1 : 1)));
}

const normalized = (text: string): string =>
  text.replace(/\\\n/g, ' ').replace(GENERATED, '*').replace(/\s+/g, ' ').trim().replace(/^k /, 'kubectl ');

/** Everything that a student can copy from the lesson itself. */
function suppliedBy({ steps, text }: Lesson): string {
  const solutions = steps.flatMap(({ solution }) => solution.flatMap((action) => commandOf(action, '') ?? []));
  const texts = text.steps.flatMap(({ blocks, hints }) => [
    ...blocks.flatMap((block) =>
      block.kind === 'code' ? block.text : 'text' in block ? block.text.map((span) => span.text) : [],
    ),
    ...hints.flat().map((span) => span.text),
  ]);
  return [...solutions.map(textOf), ...texts].map(normalized).join('\n');
}

/** Two logs count as identical if they share one of these. */
function keysOf(log: readonly LoggedCommand[], supplied: string, startUs: number): string[] {
  const texts = log.map(({ command }) => normalized(textOf(command)));
  const gaps = log.map(({ atUs }) => atUs - log[0]!.atUs);
  const own = [...new Set(texts)].filter((text) => !supplied.includes(text));
  const isDistinctive = own.length >= MIN_OWN_COMMANDS || (own.length > 1 && own.join('').length >= MIN_OWN_LENGTH);
  return [
    log.some(({ atUs }) => atUs > startUs + START_US) && ['times', texts, log.map(({ atUs }) => atUs)],
    new Set(gaps).size > 2 && ['gaps', texts, gaps],
    isDistinctive && ['texts', texts.filter((text) => text !== '')],
  ].flatMap((key) => (key ? JSON.stringify(key) : []));
}

/**
 * For each row, the indexes of other students' rows with an identical command log. Generated names are ignored. A log
 * that independent work could produce, such as a one-line solution, matches only if its times do too.
 */
export function findCopies(original: Lesson, rows: readonly Counted[]): number[][] {
  const supplied = suppliedBy(original);
  // A graded task's clock is never paused.
  const startUs = original.graded ? -Infinity : original.session.playheadUs;
  const keys = rows.map((row) =>
    (row.student?.rows ?? [row]).flatMap(({ grade }) => keysOf(grade?.commands ?? [], supplied, startUs)),
  );
  const rowsByKey = new Map<string, number[]>();
  for (const [index, own] of keys.entries())
    for (const key of own) rowsByKey.set(key, [...(rowsByKey.get(key) ?? []), index]);
  return keys.map((own, index) =>
    [...new Set(own.flatMap((key) => rowsByKey.get(key)!))]
      .filter((other) => rows[other]!.name !== rows[index]!.name)
      .sort((a, b) => a - b),
  );
}
