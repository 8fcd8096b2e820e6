import {
  newestThatFit,
  type SavedBranch,
  type LoggedCommand,
  type SimulationCommand,
  withoutExitCode,
} from '../../../protocol/index.ts';
import { beforeReplacing } from '../session/index.ts';
import { backUp } from '../storage/backup.ts';
import type { Store } from '../store.ts';
import type { GhostLane } from './playback.ts';
import { wordsOf } from '../commands/command-words.ts';
import { hadNoEffect } from '../commands/no-effect.ts';

const keyOf = (entry: LoggedCommand): string => JSON.stringify(withoutExitCode(entry));

const isSame = (a: LoggedCommand, b: LoggedCommand): boolean =>
  a === b || (a.atUs === b.atUs && JSON.stringify(a.command) === JSON.stringify(b.command));

/** How many commands two logs have in common before they differ. */
export function commonLength(one: readonly LoggedCommand[], other: readonly LoggedCommand[]): number {
  let index = 0;
  while (index < one.length && index < other.length && isSame(one[index]!, other[index]!)) index++;
  return index;
}

/** The last time at which two logs produce the same state, or Infinity if they are identical. */
export function commonPastUs(one: readonly LoggedCommand[], other: readonly LoggedCommand[]): number {
  const index = commonLength(one, other);
  return Math.min(one[index]?.atUs ?? Infinity, other[index]?.atUs ?? Infinity) - 1;
}

/**
 * The log also has requests from an external kubectl. Read-only requests can't be undone, and a fetched file
 * is undone with the line that asked for it, as an import's traffic is with the import.
 */
const ASKS = /^(get|list|watch|connect)$/;
export const isDone = ({ command }: LoggedCommand): boolean =>
  command.type === 'api'
    ? 'verb' in command.request && !ASKS.test(command.request.verb)
    : !['input', 'hang-up', 'fetched'].includes(command.type) && !(command.type === 'traffic' && command.withImport);

export const isPrefix = (start: readonly LoggedCommand[], whole: readonly LoggedCommand[]): boolean =>
  start.length <= whole.length && start.every((entry, index) => isSame(entry, whole[index]!));

/** Whether the undoable commands of `part` are a prefix of those of `whole`. */
const isPartOf = (part: readonly LoggedCommand[], whole: readonly LoggedCommand[]): boolean =>
  isPrefix(part.filter(isDone), whole.filter(isDone));

/** The time at which a branch diverges from the current one, or `otherwiseUs` if their commands don't differ yet. */
function partsUs({ commands, toUs }: SavedBranch, present: readonly LoggedCommand[], otherwiseUs = toUs): number {
  const us = commonPastUs(present, commands);
  return us < toUs ? Math.max(0, us) : otherwiseUs;
}

/**
 * Manages inactive timeline branches, which are created by acting in the past or by undoing. Only their command logs
 * are kept, and returning to a branch replays its log.
 */
export class Branches {
  private readonly store: Store;
  private nextId = 1;
  /** The log entries, as JSON, that continue a gesture. */
  private readonly joined = new Set<string>();
  /** The logs that this page has backed up, by the id of the session that they belonged to. */
  private readonly backedUp = new Map<string, (readonly LoggedCommand[])[]>();
  /** The fork that is being replayed. A command that is given meanwhile runs in the same new branch. */
  private forking: Promise<void> | undefined;
  /** While another branch is replayed, the commands that wait for it. */
  private waiting: (() => void)[] | undefined;

  constructor(store: Store) {
    this.store = store;
  }

  /** The time from which commands are the user's own, and not the cluster's setup. */
  get ownFromUs(): number {
    const { commands } = this.store.session.file;
    const given = commands.length - this.store.playback.getState().done;
    return given > 0 ? (commands[given]?.atUs ?? Infinity) : 0;
  }

  /** If the playhead is in the past, starts a new branch there and runs its clock. Call this before a command. */
  async forkHere(): Promise<void> {
    this.store.stepView.leave();
    // In a class, a new branch would discard the students' work, so the command runs in the present.
    if (this.store.isInClass) {
      // As with a branch, the slide stays shown.
      this.store.deck.state.setState({ live: true });
      this.store.toPresent();
    }
    const { playback, lesson, storyPlayer } = this.store;
    // During an undo, the command would run in the branch that is being left, and seem to do nothing.
    const { waiting } = this;
    if (waiting && !this.forking && playback.getState().progress?.what === 'replay')
      await new Promise<void>((resolve) => waiting.push(resolve));
    const { isReplaying, looksBack } = lesson.getState();
    if (looksBack || (isReplaying && storyPlayer.state.getState().scene)) {
      storyPlayer.over();
      this.store.toPresent();
    }
    const { playheadUs } = playback.getState();
    playback.setState({ undone: [] });
    this.store.forget(({ key }) => key === 'undone');
    if (playheadUs === null) return;
    if (this.forking) return this.forking;
    const forget = (): void => {
      stop();
      this.forking = undefined;
    };
    // A canceled replay never resolves.
    const stop = playback.subscribe(({ progress }, before) => before.progress && !progress && forget());
    return (this.forking = this.fork(playheadUs).finally(forget));
  }

  private async fork(playheadUs: number): Promise<void> {
    const { session, playback } = this.store;
    const { commands } = await session.whole();
    const ghost = await this.branch(this.ghost(commands, playheadUs), playheadUs);
    this.store.runInNewBranch();
    this.keep(
      [...playback.getState().ghosts, ghost],
      commands.filter(({ atUs }) => atUs <= playheadUs),
    );
    const action = { label: 'goBack', run: () => void this.returnTo(ghost.id) } as const;
    this.store.tell({ tone: 'info', key: 'forked', params: { us: playheadUs }, action });
  }

  /** Replays the log to a time that is no longer in the page's history, and keeps the present as another branch. */
  async replayTo(atUs: number): Promise<void> {
    const { session, playback } = this.store;
    this.store.toPresent();
    this.store.clock({ type: 'pause' });
    const { commands } = await session.whole();
    const ghost = await this.branch(this.ghost(commands, atUs), atUs, undefined, true);
    this.keep(
      [...playback.getState().ghosts, ghost],
      commands.filter((entry) => entry.atUs <= atUs),
    );
  }

  /** Replays an edited log to its end. With `keepsPresent`, the present stays on the timeline as another branch. */
  async rewrite(future: SavedBranch, keepsPresent: boolean): Promise<void> {
    const { session, playback } = this.store;
    const { commands } = session.file;
    const keptUs = Math.min(commonPastUs(commands, future.commands), future.toUs, playback.getState().nowUs);
    const present = await this.branch(this.ghost(commands, keptUs), keptUs, future);
    const isKept = keepsPresent || present.commands.length > commands.length;
    this.keep([...playback.getState().ghosts, ...(isKept ? [present] : [])], future.commands);
  }

  /** Leaves the present, which `ghost` describes. Resolves to `ghost` plus the commands given during the replay. */
  private async branch(ghost: GhostLane, atUs: number, future?: SavedBranch, resends = false): Promise<GhostLane> {
    const { session, playback } = this.store;
    this.store.deck.keepMoments(ghost.commands, atUs);
    // Another page could cancel a server's replay, which would leave commands waiting.
    if (!session.isServed) this.waiting ??= [];
    const commands = await session.branch(atUs, future, resends || atUs < playback.getState().earliestUs);
    this.runWaiting();
    if (commands.length <= ghost.commands.length) return ghost;
    return { ...ghost, commands, toUs: Math.max(ghost.toUs, commands.at(-1)!.atUs) };
  }

  /** Cancels a start or replay. Commands that were waiting for it run in the present. */
  cancel(): void {
    this.store.session.cancel();
    this.runWaiting();
  }

  private runWaiting(): void {
    for (const run of this.waiting ?? []) run();
    this.waiting = undefined;
  }

  /** Makes a command that just ran part of the same undo step as the one before it. */
  joinToPrevious(command: SimulationCommand): void {
    const text = JSON.stringify(command);
    const entry = this.store.session.file.commands.findLast(
      (logged) => JSON.stringify({ ...logged.command, copiedFrom: undefined }) === text,
    );
    if (entry) this.joined.add(keyOf(entry));
  }

  continuesGesture(entry: LoggedCommand): boolean {
    return this.joined.has(keyOf(entry));
  }

  /** The index of the command that Undo goes back to, or -1. In a lesson, a read counts, because it can end a task. */
  private lastStep(commands: readonly LoggedCommand[]): number {
    const { lesson, playback } = this.store;
    const isStep = (entry: LoggedCommand): boolean => isDone(entry) && !this.continuesGesture(entry);
    const isInLesson = lesson.getState().id !== '';
    const index = commands.findLastIndex((entry) => isStep(entry) && (isInLesson || !hadNoEffect(this.store, entry)));
    return index < commands.length - playback.getState().done ? -1 : index;
  }

  /** Undoes the last change by forking just before it. The branch with the command stays as a ghost lane. */
  async undo(): Promise<void> {
    if (this.store.isForTeacher('history')) return;
    const { session, playback } = this.store;
    const { commands } = await session.whole();
    const index = this.lastStep(commands);
    const last = commands[index];
    if (!last) return this.store.tell({ tone: 'info', key: 'nothing-to-undo', params: {} });
    this.store.toPresent();
    const present = this.ghost(commands, last.atUs);
    const { undone } = playback.getState();
    const before = commands.slice(0, index);
    const ghost = await this.branch(present, last.atUs - 1, { commands: before, toUs: last.atUs });
    this.keep([...playback.getState().ghosts, ghost], before);
    playback.setState({ undone: [...undone, ghost.id] });
    // A slider's gesture is known by the value that it ended at.
    const end = last.command.type === 'traffic' && commands.slice(index).findLast((one) => this.continuesGesture(one));
    const what = last.command.type === 'import' ? { key: 'import-undone' } : { code: wordsOf((end || last).command) };
    this.store.tell({ tone: 'info', key: 'undone', params: {}, ...what });
  }

  /** Returns to the branch that the last undo left. */
  async redo(): Promise<void> {
    const { undone } = this.store.playback.getState();
    const id = undone.at(-1);
    if (id === undefined) return;
    await this.returnTo(id);
    this.store.playback.setState({ undone: undone.slice(0, -1) });
  }

  /** Switches to an inactive branch. The current one becomes a ghost lane, unless it has no commands of its own. */
  async returnTo(id: number): Promise<void> {
    const { session, playback } = this.store;
    const target = playback.getState().ghosts.find((ghost) => ghost.id === id);
    if (!target) return;
    this.store.toPresent();
    const { nowUs } = playback.getState();
    const { commands } = await session.whole();
    const keptUs = Math.max(0, Math.min(commonPastUs(commands, target.commands), target.toUs, nowUs));
    const future = { commands: target.commands, toUs: target.toUs };
    const present = await this.branch(this.ghost(commands, keptUs), keptUs, future);
    const left = isPartOf(present.commands, target.commands) ? [] : [present];
    this.keep([...playback.getState().ghosts.filter((ghost) => ghost.id !== id), ...left], target.commands);
  }

  forget(id: number): void {
    const { ghosts, undone } = this.store.playback.getState();
    this.store.playback.setState({ undone: undone.filter((other) => other !== id) });
    this.keep(ghosts.filter((ghost) => ghost.id !== id));
  }

  /** Sets the ghost lanes from a saved session or a link, reusing those that already exist. */
  take(futures: readonly SavedBranch[]): void {
    const { playback, session } = this.store;
    const { ghosts: before, undone } = playback.getState();
    this.forking = undefined;
    this.waiting = undefined;
    const known = (future: SavedBranch): GhostLane | undefined =>
      before.find(({ commands }) => commands === future.commands);
    const ghosts = futures.map(
      (future) => known(future) ?? { ...future, id: this.nextId++, fromUs: partsUs(future, session.file.commands) },
    );
    playback.setState({ ghosts, undone: undone.filter((id) => ghosts.some((ghost) => ghost.id === id)) });
  }

  /** Keeps the newest branches that fit. Pass `present` if the current log changed, to recompute their fork times. */
  private keep(ghosts: readonly GhostLane[], present?: readonly LoggedCommand[]): void {
    const kept = newestThatFit(ghosts, present ?? this.store.session.file.commands).map((ghost) =>
      present ? { ...ghost, fromUs: partsUs(ghost, present, ghost.fromUs) } : ghost,
    );
    const { comparedId, ghosts: before } = this.store.playback.getState();
    // Without `present`, the user asked to delete a branch.
    if (present) for (const ghost of [...before, ...ghosts]) this.backUpIfDropped(ghost, kept);
    this.store.playback.setState({
      ghosts: kept,
      comparedId: kept.some(({ id }) => id === comparedId) ? comparedId : null,
    });
    this.store.session.annotate({ futures: kept.map(({ commands, toUs }) => ({ commands, toUs })) });
  }

  /**
   * The timeline holds only a few branches. A dropped one is saved as a session, unless another log has its commands.
   */
  private backUpIfDropped(ghost: GhostLane, kept: readonly GhostLane[]): void {
    const { file, saved } = this.store.session;
    const backedUp = this.backedUp.get(saved.present) ?? [];
    const remaining = [...kept, file].map(({ commands }) => commands).concat(backedUp);
    beforeReplacing(ghost, {
      isWork: ({ commands }) => !remaining.includes(commands) && !remaining.some((log) => isPartOf(commands, log)),
      keep: ({ commands, toUs }) => {
        const { version, seed, naming, revision, topology } = file;
        const playheadUs = Math.max(toUs, commands.at(-1)!.atUs);
        this.backedUp.set(saved.present, [...backedUp, commands]);
        backUp(this.store, { version, seed, naming, revision, topology, commands, playheadUs }, 'future-kept');
      },
    });
  }

  /** Creates the ghost lane for the current branch, before leaving it. */
  private ghost(commands: readonly LoggedCommand[], fromUs: number): GhostLane {
    const { nowUs: toUs } = this.store.playback.getState();
    return { id: this.nextId++, fromUs, toUs, commands };
  }
}
