/** One file with all the work in this browser. docs/FORMATS.md describes it. */
import * as z from 'zod/mini';
import { mergeEdits } from '../../panels/terminal/unsaved-edits.ts';
import { contributions } from '../../feature-api/index.ts';
import { newEarlierKey } from '../../state/storage/draft.ts';
import { keep, kept } from '../../state/storage/local-storage.ts';
import type { SavedSessions } from '../../state/session/index.ts';
import { isDraftKey, isWorkKey, type WorkKey } from '../../state/storage/storage-keys.ts';
import { workKeys, workText, writeWork } from '../../state/storage/stored-work.ts';
import { keyInUse, otherVersionKey } from '../../state/storage/other-versions.ts';

const VERSION = 1;
const PREFERENCE_KEYS = ['kubeglass.settings', 'kubeglass.viKeys'] as const;
/** The teacher's place. As with a preference, a browser that has one keeps it. */
const PLACE_KEY = 'kubeglass.running-order';

const savedSession = z.object({
  name: z.string(),
  named: z.optional(z.boolean()),
  origin: z.optional(
    z.object({
      kind: z.enum(['lesson', 'story', 'custom', 'backup']),
      commands: z.number(),
      title: z.optional(z.string()),
    }),
  ),
  savedAtMs: z.number(),
  // Opening a session validates it. One from a newer version is restored for that version to open.
  session: z.record(z.string(), z.unknown()),
});

const backupFile = z.object({
  kubeglass: z.literal('backup'),
  version: z.number(),
  sessions: z.array(z.unknown()),
  items: z.record(z.string(), z.string()),
});
export type Backup = z.infer<typeof backupFile>;

/** Whether a draft holds only an example, or nothing. */
const isExample = (key: WorkKey, text: string): boolean =>
  isDraftKey(key) && (text.trim() === '' || text === kept(`${key}.example`));

/** Collects all work, including what storage has refused since the page opened. Rejects if a session can't be read. */
export async function createBackup(saved: SavedSessions): Promise<Backup> {
  const entries = (await saved.list()).filter(({ disposable }) => !disposable);
  const sessions = await Promise.all(
    entries.map(async ({ id, name, named, origin, savedAtMs }) => {
      return { name, named, origin, savedAtMs, session: await saved.peek(id) };
    }),
  );
  const items: Backup['items'] = {};
  for (const key of workKeys()) if (!isExample(key, workText(key) ?? '')) items[key] = workText(key) ?? '';
  for (const key of [...PREFERENCE_KEYS, PLACE_KEY] as const) if (kept(key) !== undefined) items[key] = kept(key)!;
  return { kubeglass: 'backup', version: VERSION, sessions, items };
}

/** Reads a backup file, or says why it can't. */
export function readBackup(text: string): Backup | 'invalid' | 'newer' {
  try {
    const data = JSON.parse(text) as Partial<Backup>;
    if (data.kubeglass === 'backup' && data.version! > VERSION) return 'newer';
    return backupFile.parse(data);
  } catch {
    return 'invalid';
  }
}

/** `present`: the browser already has it. `differs`: it's kept beside the browser's own version. */
type Outcome = 'restored' | 'present' | 'differs' | 'failed';
export type RestoreCounts = Record<Outcome, number>;

/** Returns a text with all the work of both, or undefined if there is none. */
type Merge = (key: WorkKey, stored: string, restored: string) => string | undefined;

export async function loadMerge(): Promise<Merge> {
  const mergers = await Promise.all(contributions('mergeWork').map((module) => module.load()));
  mergers.push(mergeEdits);
  return (key, stored, restored) =>
    stored === restored ? stored : mergers.map((one) => one(key, stored, restored)).find((one) => one !== undefined);
}

/** Adds a backup's work to what this browser has. Restoring the same backup again changes nothing. */
export async function restoreBackup({ sessions, items }: Backup, saved: SavedSessions): Promise<RestoreCounts> {
  const counts: RestoreCounts = { restored: 0, present: 0, differs: 0, failed: 0 };
  const merge = await loadMerge();
  const present = await savedContents(saved);
  for (const entry of sessions) counts[await restoreSession(entry, saved, present)]++;
  for (const [key, text] of Object.entries(items)) if (isWorkKey(key)) counts[restoreItem(key, text, merge)]++;
  for (const key of PREFERENCE_KEYS) if (kept(key) === undefined) keep(key, items[key]);
  const place = items[PLACE_KEY];
  if (place && kept(PLACE_KEY) === undefined) counts[keep(PLACE_KEY, place) ? 'restored' : 'failed']++;
  return counts;
}

/** A `JSON.stringify` replacer. A fault's `exitCode` is part of its command, and stays. */
function skipExitCodes(this: object, key: string, value: unknown): unknown {
  return key === 'exitCode' && 'atUs' in this ? undefined : value;
}

/** A session apart from its clock and its outcomes, which change without the user. */
function contentOf(session: unknown): string {
  const fields = Object.entries({ ...(session as object), playheadUs: undefined, arrivesAt: undefined });
  return JSON.stringify(Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1))), skipExitCodes);
}

async function savedContents(saved: SavedSessions): Promise<Set<string>> {
  const entries = (await saved.list().catch(() => [])).filter(({ disposable }) => !disposable);
  return new Set(await Promise.all(entries.map(({ id }) => saved.peek(id).then(contentOf, () => ''))));
}

async function restoreSession(entry: unknown, saved: SavedSessions, present: ReadonlySet<string>): Promise<Outcome> {
  try {
    const { session, ...about } = savedSession.parse(entry);
    if (present.has(contentOf(session))) return 'present';
    await saved.restore(session, about);
    return 'restored';
  } catch {
    return 'failed';
  }
}

const write = (key: WorkKey, text: string, outcome: Outcome = 'restored'): Outcome =>
  kept(key) === text && workText(key) === text ? 'present' : writeWork(key, text) ? outcome : 'failed';

function restoreItem(key: WorkKey, text: string, merge: Merge): Outcome {
  const inUse = keyInUse(key);
  if (inUse) return write(otherVersionKey(inUse, text), text);
  const merged = merge(key, workText(key) ?? text, text);
  if (merged !== undefined) return write(key, merged);
  if (!isDraftKey(key)) return write(otherVersionKey(key, text), text, 'differs');
  const earlier = workKeys().find((other) => other.startsWith(`${key}.earlier.`) && workText(other) === text);
  return write(earlier ?? newEarlierKey(key), text);
}
