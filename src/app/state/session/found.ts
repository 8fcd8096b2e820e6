import type { Checked, SessionFile } from '../../../protocol/index.ts';
import { OWN_LESSON } from './link-request.ts';
import type { PageSurroundings, SessionNotice, StartOptions } from './listener.ts';
import type { SavedSessions } from './saved-sessions.ts';

type Notify = (notice: SessionNotice) => void;

/** A session as it was read, and the result of validating it. */
interface Found {
  readonly raw: unknown;
  readonly checked: Checked<SessionFile>;
  /** The notice to show if it is invalid. */
  readonly about: 'link-broken' | 'saved-session-broken';
}

export async function foundSaved(raw: unknown): Promise<Found> {
  const { parseSessionFile } = await import('../../../protocol/sessions/session-file.ts');
  return { raw, checked: parseSessionFile(raw), about: 'saved-session-broken' };
}

/** Whether a link opens its own cluster, even on a page that shows a served cluster. */
export const standsAlone = (hash: string): boolean =>
  /^#(s|z|md|homework|handin|open|lesson|step|slides|story|recall)=/.test(hash);

/** Reads the session in a URL fragment. Returns undefined if it isn't a share link. */
async function foundInLink(hash: string): Promise<Found | undefined> {
  if (!/^#[sz]=/.test(hash)) return undefined;
  const { decodeShareLink } = await import('./share-link.ts');
  return { raw: hash, checked: decodeShareLink(hash), about: 'link-broken' };
}

/** The session that a URL fragment names or contains, if it may run. */
export async function findLinked(
  world: PageSurroundings,
  hash: string,
  notify: Notify,
): Promise<SessionFile | undefined> {
  const asked = (await world.named?.(hash)) ?? (await accepted(await foundInLink(hash), world.saved, notify));
  return asked && (await world.admits?.(asked)) !== false ? asked : undefined;
}

/** The last saved session: undefined if there is none, an `error` if that isn't known, and neither if it's invalid. */
export async function findLast(
  saved: SavedSessions,
  notify: Notify,
): Promise<{ session?: SessionFile | undefined; error?: Error } | undefined> {
  try {
    const raw = await saved.load();
    if (raw === undefined) return undefined;
    if (saved.readError) notify({ about: 'unread', error: saved.readError });
    return { session: await accepted(await foundSaved(raw), saved, notify) };
  } catch (error) {
    return { error: error as Error };
  }
}

/** A session of the list, and its ID if this page may save under that. Tells the user if it can't be read. */
export async function findSaved(
  saved: SavedSessions,
  id: string,
  notify: Notify,
  retry: () => unknown,
): Promise<{ session: SessionFile; place?: string } | undefined> {
  const read = await saved.read(id).catch((error: Error) => void notify({ about: 'unread', error, retry }));
  const session = read && (await accepted(await foundSaved(read.session), saved, notify));
  return session && { ...read, session };
}

/** The session that was found. One that can't be read is put aside, and the user is told. */
async function accepted(
  found: Found | undefined,
  saved: SavedSessions,
  notify: Notify,
): Promise<SessionFile | undefined> {
  if (found === undefined) return undefined;
  const { checked } = found;
  if (checked.ok) {
    if (checked.unknown) notify({ about: 'unknown-fields', fields: checked.unknown });
    return checked.value;
  }
  await saved.setAside(found.raw).catch(() => undefined);
  notify({ about: found.about, refusal: checked.refusal });
  return undefined;
}

/** The origin of the session that a URL fragment opens. A round's cluster is as disposable as a story's. */
export function originOfLink(hash: string): StartOptions['origin'] {
  if (OWN_LESSON.test(hash) || hash.startsWith('#lesson=')) return 'lesson';
  return /^#(story|recall)=/.test(hash) ? 'story' : undefined;
}
