import type { SessionFile } from '../../../protocol/index.ts';
import { entryOf, type SavedSession } from './session-entry.ts';
import { type BackupStorage, UnloadBackups } from './unload-backups.ts';
import type { Origin } from './user-work.ts';

/** Persistent session storage. Any call may fail (private window, full disk), and callers must continue without it. */
export interface SavedSessions {
  /**
   * Returns the session that this tab had open before a reload, or else the last one saved, without validating it.
   * Returns undefined if there is none. Later saves use its ID, unless another page has it open. Rejects if an
   * earlier visit may have left one that can't be read. From then on, a session without work isn't saved in its place.
   */
  load(): Promise<unknown>;
  /** Set if the last `load` or `list` couldn't read the database. It then had only the copies from `note`. */
  readonly readError: Error | undefined;
  /** Saves under the current session's ID. */
  save(session: SessionFile): Promise<void>;
  /** Writes a synchronous backup, if it fits, for a page that may be about to close. Call `save` afterward. */
  note(session: SessionFile): void;
  /**
   * Switches to saving under the ID `place`, or under a new ID with the given origin. The session that was open stays
   * in the list if it has work in it. Returns its ID if it does and is the user's own cluster.
   */
  leave(place?: string, origin?: Origin): string | undefined;
  /** Adds a session to the list as a backup, without opening it. */
  backUp(session: SessionFile): Promise<void>;
  /** Adds a session from a backup file to the list, under a new ID. Rejects if it is damaged or can't be stored. */
  restore(session: unknown, about: RestoredEntry): Promise<void>;
  /** Makes the open lesson's cluster the user's own, starting with the next save. */
  adopt(): void;
  /** Records the open lesson's title, and that at least this many commands are its own, starting with the next save. */
  label(title: string, commands: number): void;
  /** The id of the last session in this tab that was not a lesson's or a story's. */
  readonly own: string | undefined;
  /** Reads a session without validating or claiming it. */
  peek(id: string): Promise<unknown>;
  /** The latest first. Rejects if the database can't be read and there are no copies. */
  list(): Promise<readonly SavedSession[]>;
  /** Reads a session without validating it. Also returns its ID as `place`, unless another page has it open. */
  read(id: string): Promise<{ readonly session: unknown; readonly place?: string }>;
  rename(id: string, name: string): Promise<void>;
  remove(id: string): Promise<void>;
  /** The ID that `save` writes to. */
  readonly present: string;
  /** Stores an unusable session separately, so that saving doesn't overwrite it. */
  setAside(broken: unknown): Promise<void>;
  /** The last session that was set aside, or undefined. */
  aside(): Promise<unknown>;
}

/** What a backup file says about a session. */
type RestoredEntry = Pick<SavedSession, 'name' | 'named' | 'origin' | 'savedAtMs'>;

/** Two key-value stores: `sessions` has the full sessions, and `about` has their list entries. */
export interface SessionDatabase {
  get(drawer: Drawer, key: string): Promise<unknown>;
  all(drawer: Drawer): Promise<readonly unknown[]>;
  /** Writes all entries atomically. */
  put(entries: readonly (readonly [drawer: Drawer, key: string, value: unknown])[]): Promise<void>;
  /** Updates a session's list entry. Returns false if the session itself is missing, and must be written in full. */
  touch(key: string, about: unknown): Promise<boolean>;
  remove(key: string): Promise<void>;
}
export type Drawer = 'sessions' | 'about';

export interface RepositoryOptions {
  readonly nowMs: () => number;
  readonly freshId: () => string;
  /** Locks a session ID for the lifetime of this page. Resolves to false if another page holds it. */
  readonly claim: (id: string) => Promise<boolean>;
  readonly pocket?: BackupStorage;
  readonly tab?: TabMemory;
  /** Whether the page was opened in this browser before. If not, there is nothing that a failed read could hide. */
  readonly hasVisited?: boolean;
  /** Called whenever a session with work in it is saved. */
  readonly onWork?: () => void;
}

/** Session ids that a tab remembers across reloads. */
export interface TabMemory {
  /** The session that is open. */
  place?: string;
  own?: string;
}

/** The first release had no list, and stored its only session under this key. */
const LEGACY_ID = 'current';

/** Whether only the clock changed. If so, only the list entry has to be written. */
const onlyWentOn = (before: SessionFile, now: SessionFile): boolean =>
  before.commands === now.commands &&
  before.topology === now.topology &&
  before.seed === now.seed &&
  before.bookmarks === now.bookmarks &&
  before.futures === now.futures &&
  before.arrivesAt === now.arrivesAt;

/** Saved sessions in the database. Every session has its own id, so starting one never overwrites another. */
export class SessionRepository implements SavedSessions {
  present: string;
  readError: Error | undefined;
  /** Whether `load` has failed, so that a fresh session must not become the latest one. */
  private isUnread = false;
  /** What this page last read or wrote about each session. */
  private readonly known = new Map<string, Partial<SavedSession>>();
  /** The session that was last written in full under the current ID. */
  private whole: SessionFile | undefined;
  private lastStampMs = 0;
  /** Counts calls of `load` and `leave`, so that a slow `load` can tell that it is out of date. */
  private switches = 0;
  private readonly sessionDatabase: SessionDatabase;
  private readonly options: RepositoryOptions;
  private readonly tab: TabMemory;
  private readonly backups: UnloadBackups;

  constructor(sessionDatabase: SessionDatabase, options: RepositoryOptions) {
    this.sessionDatabase = sessionDatabase;
    this.options = options;
    this.tab = options.tab ?? {};
    this.backups = new UnloadBackups(options.pocket);
    this.present = options.freshId();
  }

  get own(): string | undefined {
    return this.tab.own;
  }

  async load(): Promise<unknown> {
    const turn = ++this.switches;
    // An unavailable database can be slow to fail, so query it only once.
    const stored = await this.entries().catch(() => undefined);
    const list = this.withBackups(stored ?? []);
    const {
      id = LEGACY_ID,
      origin,
      disposable,
    } = list.find((one) => one.id === this.tab.place) ??
    list.find((one) => !(one.guided && one.origin?.kind === 'story')) ??
    {};
    const unread = (error: Error): undefined => void (this.readError = error);
    const session = stored ? await this.peek(id).catch(unread) : this.backups.get(id)?.session;
    // Another tab's copy, or one without work, would stand in for what the user expects.
    const isMissing = session === undefined || (this.tab.place ? id !== this.tab.place : disposable === true);
    this.isUnread = this.readError !== undefined && isMissing && this.options.hasVisited === true;
    if (this.isUnread) throw this.readError!;
    const isFree = session !== undefined && (await this.options.claim(id));
    if (turn === this.switches) this.leave(isFree ? id : undefined, session === undefined ? undefined : origin);
    return session;
  }

  peek(id: string): Promise<unknown> {
    const session = this.stored(id);
    return session.catch(() => this.backups.get(id)?.session ?? session);
  }

  /** Reads a session from the database or its unload backup, whichever is newer. */
  private async stored(id: string): Promise<unknown> {
    const backup = this.backups.get(id);
    const about = (await this.sessionDatabase.get('about', id)) as SavedSession | undefined;
    if (about && id !== this.present) this.known.set(id, about);
    if (backup && backup.savedAtMs >= (about?.savedAtMs ?? 0)) return backup.session;
    const session = await this.sessionDatabase.get('sessions', id);
    // The clock may have advanced since the session was written in full.
    if (about?.wentOn !== true || typeof session !== 'object') return session;
    return { ...session, playheadUs: about.playheadUs };
  }

  async save(session: SessionFile): Promise<void> {
    const { present: id, whole } = this;
    const about = this.describe(id, session);
    if (this.isUnread && about.disposable) return;
    if (!about.guided) this.tab.own = id;
    await this.write(about, session, whole !== undefined && onlyWentOn(whole, session));
    if (id === this.present) this.whole = session;
    if ((this.backups.get(id)?.savedAtMs ?? 0) <= about.savedAtMs) this.backups.remove(id);
    if (!whole) await this.removeDisposable().catch(() => undefined);
  }

  async backUp(session: SessionFile): Promise<void> {
    const id = this.options.freshId();
    this.known.set(id, { ...this.known.get(this.present), origin: { kind: 'backup', commands: 0 } });
    const about = this.describe(id, session);
    // The page may close before the database has it.
    this.backups.put(about, session);
    await this.write(about, session, false);
    this.backups.remove(id);
  }

  async restore(session: unknown, restored: RestoredEntry): Promise<void> {
    const id = this.options.freshId();
    const about = entryOf(id, Math.min(restored.savedAtMs, this.options.nowMs()), session as SessionFile, restored);
    this.options.onWork?.();
    await this.sessionDatabase.put([
      ['sessions', id, session],
      ['about', id, about],
    ]);
  }

  private describe(id: string, session: SessionFile): SavedSession {
    const before = this.known.get(id);
    // A later save must have a later time, even in the same millisecond or after the clock was set back.
    this.lastStampMs = Math.max(this.options.nowMs(), this.lastStampMs + 1, (before?.savedAtMs ?? 0) + 1);
    const about = entryOf(id, this.lastStampMs, session, before);
    this.known.set(id, about);
    return about;
  }

  private async write(about: SavedSession, session: SessionFile, wentOn: boolean): Promise<void> {
    const { id } = about;
    if (!about.disposable) this.options.onWork?.();
    try {
      // If the session or the whole database was deleted, write the session in full again.
      const touched = wentOn && (await this.sessionDatabase.touch(id, { ...about, wentOn }).catch(() => false));
      if (!touched)
        await this.sessionDatabase.put([
          ['sessions', id, session],
          ['about', id, about],
        ]);
    } catch (error) {
      this.backups.put(about, session);
      throw error;
    }
  }

  /** The only automatic deletion. There is no limit on the number of sessions that have work in them. */
  private async removeDisposable(): Promise<void> {
    const unused = async (): Promise<string[]> =>
      (await this.list()).flatMap(({ id, disposable }) =>
        disposable && id !== this.present && id !== this.own ? id : [],
      );
    // Checked again after the claim, because the tab that had it open may have saved work just before it closed.
    for (const id of await unused())
      if ((await this.options.claim(id)) && (await unused()).includes(id)) await this.remove(id);
  }

  note(session: SessionFile): void {
    const about = this.describe(this.present, session);
    if (!this.isUnread || !about.disposable) this.backups.put(about, session);
  }

  leave(place?: string, origin?: Origin): string | undefined {
    const left = this.known.get(this.present);
    this.switches++;
    this.tab.place = this.present = place ?? this.options.freshId();
    this.whole = undefined;
    if (place === undefined) {
      this.known.set(this.present, { origin });
      void this.options.claim(this.present);
    }
    return left?.disposable || left?.guided ? undefined : left?.id;
  }

  adopt(): void {
    this.known.set(this.present, { ...this.known.get(this.present), origin: undefined });
  }

  label(title: string, commands: number): void {
    const entry = this.known.get(this.present);
    if (entry?.origin?.kind !== 'lesson') return;
    const origin = { ...entry.origin, title, commands: Math.max(commands, entry.origin.commands) };
    this.known.set(this.present, { ...entry, origin });
  }

  async list(): Promise<readonly SavedSession[]> {
    const stored = this.entries();
    return this.withBackups(await stored.catch(() => (this.backups.all().length > 0 ? [] : stored)));
  }

  private async entries(): Promise<readonly SavedSession[]> {
    try {
      const all = (await this.sessionDatabase.all('about')) as readonly SavedSession[];
      const hasLegacy = all.some(({ id }) => id === LEGACY_ID);
      const legacy = hasLegacy ? [] : tryEntry(LEGACY_ID, 0, await this.sessionDatabase.get('sessions', LEGACY_ID));
      this.readError = undefined;
      return [...all, ...legacy];
    } catch (error) {
      throw (this.readError = error as Error);
    }
  }

  /** Adds the sessions whose latest state never reached the database, and sorts the latest first. */
  private withBackups(stored: readonly SavedSession[]): readonly SavedSession[] {
    const byId = new Map(stored.map((entry) => [entry.id, entry]));
    for (const { id, savedAtMs, session, about } of this.backups.all())
      if (savedAtMs >= (byId.get(id)?.savedAtMs ?? 0))
        for (const entry of tryEntry(id, savedAtMs, session, { ...about, ...byId.get(id) })) byId.set(id, entry);
    for (const [id, entry] of byId) if (id !== this.present) this.known.set(id, entry);
    return [...byId.values()].sort((a, b) => b.savedAtMs - a.savedAtMs);
  }

  async read(id: string): Promise<{ readonly session: unknown; readonly place?: string }> {
    // The claim comes first, so that no other tab can change the session after it was read.
    const isFree = await this.options.claim(id);
    const session = await this.peek(id);
    return isFree ? { session, place: id } : { session };
  }

  async rename(id: string, name: string): Promise<void> {
    const about = (await this.list()).find((one) => one.id === id);
    if (about === undefined) return;
    const renamed = { name, named: true, disposable: false };
    this.known.set(id, { ...this.known.get(id), ...renamed });
    await this.sessionDatabase.put([['about', id, { ...about, ...renamed }]]);
  }

  remove(id: string): Promise<void> {
    this.backups.remove(id);
    return this.sessionDatabase.remove(id);
  }

  setAside(broken: unknown): Promise<void> {
    return this.sessionDatabase.put([['sessions', 'aside', broken]]);
  }

  aside(): Promise<unknown> {
    return this.sessionDatabase.get('sessions', 'aside');
  }
}

/** The entry of an unchecked session, or none if the session is missing or damaged. */
function tryEntry(id: string, savedAtMs: number, session: unknown, before?: Partial<SavedSession>): SavedSession[] {
  try {
    return [entryOf(id, savedAtMs, session as SessionFile, before)];
  } catch {
    return [];
  }
}
