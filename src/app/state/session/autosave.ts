import type { SessionFile } from '../../../protocol/index.ts';
import type { SessionNotice, StartOptions } from './listener.ts';
import type { SavedSessions } from './saved-sessions.ts';
import type { Origin } from './user-work.ts';

const SAVE_EVERY_MS = 2_000;

/** Saves a session as it changes. A failure, such as a full disk, is reported once until a save succeeds again. */
export class Autosave {
  /** During a detour, the session that is saved instead of the open one. */
  held: SessionFile | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private writing: Promise<void> | undefined;
  private following: Promise<void> | undefined;
  private failure: AbortController | undefined;
  private readonly saved: SavedSessions;
  private readonly present: () => SessionFile;
  private readonly notify: (notice: SessionNotice) => void;

  constructor(saved: SavedSessions, present: () => SessionFile, notify: (notice: SessionNotice) => void) {
    this.saved = saved;
    this.present = () => this.held ?? present();
    this.notify = notify;
  }

  /** Whether the last save failed. */
  get hasFailed(): boolean {
    return this.failure !== undefined;
  }

  /** Schedules a save, for changes that can be lost safely, such as the clock's position. */
  soon(): void {
    this.timer ??= setTimeout(() => void this.now(), SAVE_EVERY_MS);
  }

  /** Resolves when the current state is saved. Calls made during a save share one follow-up save. */
  now(): Promise<void> {
    if (this.writing)
      return (this.following ??= this.writing.then(() => {
        this.following = undefined;
        return this.now();
      }));
    this.writing = this.write().finally(() => (this.writing = undefined));
    return this.writing;
  }

  /** Saves without waiting, because the page may close after this task. */
  atOnce(): void {
    this.saved.note(this.present());
    void this.write();
  }

  /** Saves pending changes, then switches to the session ID `place` or to a new ID. */
  leave(place?: string, origin?: Origin): string | undefined {
    if (this.timer !== undefined || this.writing) this.atOnce();
    this.held = undefined;
    return this.saved.leave(place, origin);
  }

  /** Call this before another session takes over, so that it is never saved over the one that is open. */
  leaveFor(session: SessionFile, { place, origin, detour }: StartOptions = {}): void {
    if (detour) return void (this.held = detour === 'begin' ? this.present() : undefined);
    const id = this.leave(place, origin && { kind: origin, commands: session.commands.length });
    if (id !== undefined && place === undefined) this.notify({ about: 'kept', id });
  }

  private async write(): Promise<void> {
    clearTimeout(this.timer);
    this.timer = undefined;
    try {
      await this.saved.save(this.present());
      this.failure?.abort();
      this.failure = undefined;
    } catch (error) {
      if (this.failure) return;
      this.failure = new AbortController();
      const message = error instanceof Error ? error.message || error.name : String(error);
      this.notify({ about: 'not-saved', message, until: this.failure.signal });
    }
  }
}
