import { translate } from '../../../../app/i18n/index.ts';
import type { Store } from '../../../../app/state/index.ts';
import { foundSaved } from '../../../../app/state/session/found.ts';
import type { SessionFile } from '../../../../protocol/index.ts';
import { continuesLog } from '../../logic/contained-work.ts';
import { readLesson } from '../../logic/read.ts';
import { earlierSource } from '../course/earlier-lessons.ts';
import { textIn, type LoadedLesson } from '../course/load.ts';
import type { Unfinished } from '../progress/stored-unfinished.ts';

/** The cluster that a place's commands started from. The current one stands in if its revision wasn't kept. */
async function startOf(lesson: LoadedLesson, { own, revision }: Unfinished): Promise<SessionFile> {
  const source = own?.source ?? (await earlierSource(lesson.key, revision));
  const earlier = source === undefined ? undefined : readLesson(source);
  return earlier?.ok ? earlier.value.session : lesson.session;
}

/** The entry of a saved session that has all of a cluster's commands, and has run until `us`. */
async function findSaved({ session: { saved } }: Store, { seed, commands }: SessionFile, us: number) {
  for (const entry of await saved.list().catch(() => [])) {
    if (entry.commands < commands.length || entry.playheadUs < us) continue;
    const other = (await saved.peek(entry.id).catch(() => undefined)) as Partial<SessionFile> | undefined;
    if (other?.seed === seed && continuesLog(other.commands ?? [], commands)) return entry;
  }
  return undefined;
}

let latest = Promise.resolve();

/** Makes sure that Sessions lists the cluster of a place from another revision, once. Rejects if it can't. */
export function keepEarlierCluster(store: Store, lesson: LoadedLesson, place: Unfinished): Promise<void> {
  // Two calls at once would each add a session.
  return (latest = latest.catch(() => undefined).then(() => keepCluster(store, lesson, place)));
}

async function keepCluster(store: Store, lesson: LoadedLesson, place: Unfinished): Promise<void> {
  const { saved } = store.session;
  const start = await startOf(lesson, place);
  const { raw, checked } = await foundSaved({ ...start, seed: place.seed, ...place.cluster });
  if (!checked.ok) return saved.setAside(raw).catch(() => undefined);
  const { language } = store.settings.getState();
  const { title } = textIn(lesson, language);
  const name = translate('lesson', language)('updated.session', { title });
  const find = () => findSaved(store, checked.value, place.visits.at(-1)?.us ?? 0);
  const entry = await find();
  if (entry) return entry.named ? undefined : saved.rename(entry.id, name).catch(() => undefined);
  const origin = { kind: 'lesson', commands: start.commands.length, title } as const;
  try {
    await saved.restore(checked.value, { name, named: true, origin, savedAtMs: Date.now() });
  } catch (error) {
    // Without the database, a backup goes to localStorage.
    await saved.backUp(checked.value).catch(() => undefined);
    if (!(await find())) throw error;
  }
}
