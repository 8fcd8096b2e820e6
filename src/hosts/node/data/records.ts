/** The records of a data directory's journal. docs/FORMATS.md describes the format. */
import type { LoggedCommand, SessionFile } from '../../../protocol/index.ts';
import { withRevision } from '../../../protocol/sessions/revision.ts';
import type { Speed } from '../options.ts';

const FORMAT_VERSION = 1;

export interface SavedClock {
  readonly atUs: number;
  readonly speed: Speed;
  readonly paused: boolean;
}

/** A run of items from the list's previous value, or one new item. */
type ListPart = readonly [start: number, count: number] | { readonly item: unknown };

type Exit = readonly [index: number, exitCode: number];

export type JournalRecord =
  | { readonly type: 'format'; readonly version: number }
  /** Replaces the session. Its log is the first `keep` commands of the previous one, followed by its own. */
  | { readonly type: 'session'; readonly keep: number; readonly session: SessionFile }
  | ({ readonly type: 'command' } & LoggedCommand)
  /** `exits` are for commands that ended after they were written. Earlier releases would refuse a new type of record. */
  | ({ readonly type: 'clock'; readonly exits?: readonly Exit[] } & SavedClock)
  | { readonly type: 'value'; readonly key: string; readonly value: unknown }
  | { readonly type: 'list'; readonly key: string; readonly parts: readonly ListPart[] };

/** The state that results from applying a journal's records. */
export interface Saved {
  readonly session: SessionFile | undefined;
  readonly clock: SavedClock | undefined;
  /** Everything besides the session, by key. */
  readonly values: ReadonlyMap<string, unknown>;
}

/** Applies the records in order. Throws if a newer version of Kubeglass wrote them. */
export function restore(records: readonly JournalRecord[]): Saved {
  const values = new Map<string, unknown>();
  let session: SessionFile | undefined;
  let clock: SavedClock | undefined;
  let commands: LoggedCommand[] = [];
  let playheadUs = 0;
  for (const record of records) {
    if (record.type === 'session') {
      ({ session } = record);
      ({ playheadUs } = session);
      commands = commands.slice(0, record.keep).concat(session.commands);
    } else if (record.type === 'command') {
      const { type: _, ...entry } = record;
      commands.push(entry);
      playheadUs = entry.atUs;
    } else if (record.type === 'clock') {
      const { exits = [], ...rest } = record;
      for (const [index, exitCode] of exits) commands[index] &&= { ...commands[index], exitCode };
      playheadUs = (clock = rest).atUs;
    } else if (record.type === 'value') values.set(record.key, record.value);
    else if (record.type === 'list') values.set(record.key, listFrom(values.get(record.key), record.parts));
    else if (record.version !== FORMAT_VERSION)
      throw new Error('was written by a newer version of Kubeglass. Update Kubeglass, or choose another directory');
  }
  return { session: session && withRevision({ ...session, commands, playheadUs }), clock, values };
}

/** The shortest journal for that state. */
export function recordsOf({ session, clock, values }: Saved): JournalRecord[] {
  return [
    { type: 'format', version: FORMAT_VERSION },
    ...[...values].map(([key, value]) => ({ type: 'value' as const, key, value })),
    ...(session ? [{ type: 'session' as const, keep: 0, session: { ...session, commands: [] } }] : []),
    ...(session?.commands.map(commandRecord) ?? []),
    ...(session && clock ? [{ ...clock, type: 'clock' as const, atUs: session.playheadUs }] : []),
  ];
}

export const commandRecord = (entry: LoggedCommand): JournalRecord => ({ type: 'command', ...entry });

/** The record that replaces a session whose log was `before`. An undo doesn't repeat the commands that stay. */
export function sessionRecord(before: readonly LoggedCommand[], session: SessionFile): JournalRecord {
  const { commands } = session;
  const differsAt = commands.findIndex(
    ({ atUs, command, exitCode }, index) =>
      before[index]?.command !== command || before[index].atUs !== atUs || before[index].exitCode !== exitCode,
  );
  const keep = differsAt < 0 ? commands.length : differsAt;
  return { type: 'session', keep, session: { ...session, commands: commands.slice(keep) } };
}

/** The record that changes a value. Items that a list already had (by identity) aren't repeated. */
export function valueRecord(key: string, before: unknown, value: unknown): JournalRecord {
  if (!Array.isArray(before) || !Array.isArray(value)) return { type: 'value', key, value };
  const indexes = new Map<unknown, number>(before.map((item, index) => [item, index]));
  const parts: ([number, number] | { item: unknown })[] = [];
  for (const item of value as unknown[]) {
    const [index, last] = [indexes.get(item), parts.at(-1)];
    if (index === undefined) parts.push({ item });
    else if (Array.isArray(last) && last[0] + last[1] === index) last[1]++;
    else parts.push([index, 1]);
  }
  return { type: 'list', key, parts };
}

const listFrom = (before: unknown, parts: readonly ListPart[]): unknown[] =>
  parts.flatMap((part) => ('item' in part ? [part.item] : (before as unknown[]).slice(part[0], part[0] + part[1])));
