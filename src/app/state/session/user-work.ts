/**
 * The rule for everything a user makes: work is never replaced without a way back. Code that overwrites or deletes a
 * session, slides, a branch, lesson progress or a draft calls `beforeReplacing` first. Editing the work that is on
 * screen, and deleting it on request, are not replacements.
 */
import { givenBefore, type SessionFile } from '../../../protocol/index.ts';

/** How the rule applies to one kind of work. */
export interface WorkKind<T> {
  /** Whether the value has anything that the user made and that won't exist elsewhere after the replacement. */
  isWork(value: T): boolean;
  /** Keeps the value where the user can get it back. */
  keep(value: T): void;
}

/** Call this before `previous` is overwritten or deleted. Returns true if it was work and has been kept. */
export function beforeReplacing<T>(previous: T | undefined, kind: WorkKind<T>): boolean {
  if (previous === undefined || !kind.isWork(previous)) return false;
  kind.keep(previous);
  return true;
}

/** Where a session came from, unless it is a preset, a file or a link. */
export interface Origin {
  /** `custom`: designed in the cluster editor. `backup`: a copy that was kept when part of a session was replaced. */
  readonly kind: 'lesson' | 'story' | 'custom' | 'backup';
  /** How many commands it started with. */
  readonly commands: number;
  /** The lesson's title, in the language that it was opened in. */
  readonly title?: string | undefined;
}

/** Whether the session belongs to a lesson or a story, which can be started again at any time. */
const isGuided = (origin: Origin | undefined): boolean => origin?.kind === 'lesson' || origin?.kind === 'story';

/** Whether the user made anything in a session: commands, slides, other branches or the cluster's design. */
export function hasWork(session: SessionFile, origin?: Origin): boolean {
  const { commands, bookmarks = [], futures = [] } = session;
  if (bookmarks.length > 0 || futures.length > 0) return true;
  return origin ? !isGuided(origin) || commands.length > origin.commands : commands.length > givenBefore(session);
}
