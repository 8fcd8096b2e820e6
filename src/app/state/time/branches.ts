import {
  newestThatFit,
  type SavedBranch,
  type LoggedCommand,
  type SimulationCommand,
  withoutExitCode,
} from '../../../protocol/index.ts';
import { beforeReplacing, type Ending } from '../session/index.ts';
import { backUp } from '../storage/backup.ts';
import type { Store } from '../store.ts';
import type { GhostLane } from './playback.ts';
import { wordsOf } from '../commands/command-words.ts';
import { hadNoEffect } from '../commands/no-effect.ts';
import type { Turn } from '../commands/queue.ts';

type Log = readonly LoggedCommand[];

/** A replay that leaves the present. */
interface Move {
  /** The page keeps its history up to this time. Without a `future`, the replay ends there. */
  readonly atUs: number;
  readonly future?: SavedBranch;
  /** Stops the clock, and gets the whole history again. */
  readonly rewinds?: boolean;
  /** Whether the branch that is left stays as a ghost lane. By default, it does. */
  readonly keeps?: ((left: Log) => boolean) | undefined;
  /** The ghost lane that becomes the present. */
  readonly replaces?: number;
  /** Called as soon as the new branch is the present, with the ID of the one that was left. */
  readonly onArrival?: (leftId: number) => void;
}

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

  constructor(store: Store) {
    this.store = store;
  }

  /** The time from which commands are the user's own, and not the cluster's setup. */
  get ownFromUs(): number {
    const { commands } = this.store.session.file;
    const given = commands.length - this.store.playback.getState().done;
    return given > 0 ? (commands[given]?.atUs ?? Infinity) : 0;
  }

  /** If the playhead is in the past, starts a new branch there and runs its clock. `command` is what follows. */
  forkHere(command?: SimulationCommand): Turn {
    return this.store.queue.add({ command, run: () => this.fork() });
  }

  private async fork(): Promise<Ending> {
    const { store } = this;
    const { playback, lesson, storyPlayer, session } = store;
    store.stepView.leave();
    // In a class, a new branch would discard the students' work, so the command runs in the present.
    if (store.isInClass) {
      // As with a branch, the slide stays shown.
      store.deck.state.setState({ live: true });
      store.toPresent();
    }
    const { isReplaying, looksBack } = lesson.getState();
    if (looksBack || (isReplaying && storyPlayer.state.getState().scene)) {
      storyPlayer.over();
      store.toPresent();
    }
    const { playheadUs: atUs } = playback.getState();
    const onArrival = (id: number): void => {
      store.runInNewBranch();
      const action = { label: 'goBack', run: () => void this.returnTo(id) } as const;
      store.tell({ tone: 'info', key: 'forked', params: { us: atUs! }, action });
    };
    const ending = atUs === null ? 'done' : await this.move((await session.whole()).commands, { atUs, onArrival });
    if (ending !== 'done') return ending;
    playback.setState({ undone: [] });
    store.forget(({ key }) => key === 'undone');
    return ending;
  }

  /** Replays the log to a time that is no longer in the page's history, and pauses there. */
  replayTo(atUs: number, keeps?: Move['keeps']): Turn {
    return this.inTurn(() => ({ atUs, rewinds: true, keeps }), `rewind ${atUs}`);
  }

  /** Replays an edited log to its end. With `keepsPresent`, the present stays on the timeline as another branch. */
  rewrite(edit: (commands: Log) => SavedBranch, keepsPresent: boolean): Turn {
    return this.inTurn((commands) => ({ ...this.moveTo(edit(commands), commands), keeps: () => keepsPresent }));
  }

  private moveTo({ commands, toUs }: SavedBranch, present: Log): Move {
    const atUs = Math.min(commonPastUs(present, commands), toUs, this.store.playback.getState().nowUs);
    return { atUs: Math.max(0, atUs), future: { commands, toUs } };
  }

  /** Queues a replay. `plan` gets the log as it is when its turn comes, and returns nothing if there's nothing to do. */
  private inTurn(plan: (commands: Log) => Move | undefined | void, key?: string): Turn {
    const run = async (): Promise<Ending> => {
      const { commands } = await this.store.session.whole();
      const move = plan(commands);
      return move ? this.move(commands, move) : 'done';
    };
    return this.store.queue.add({ run, key });
  }

  /** The page keeps its moment, step and slide until the host is in the new branch, so Cancel has none to restore. */
  private async move(commands: Log, move: Move): Promise<Ending> {
    const { store } = this;
    const { session, playback, pausedToLook } = store;
    const { atUs, future, rewinds = false, keeps, replaces, onArrival } = move;
    const [{ nowUs, earliestUs, clock }, host] = [playback.getState(), session.destination];
    store.deck.keepMoments(commands, atUs);
    if (rewinds) session.clock({ type: 'pause' });
    const resend = rewinds || atUs < earliestUs;
    const message = { type: 'branch', atUs, ...(future && { future }), ...(resend && { resend }) } as const;
    const ending = await session.branch(message, (latest) => {
      const log = latest.length >= commands.length ? latest : commands;
      const left = { id: this.nextId++, fromUs: atUs, toUs: Math.max(nowUs, log.at(-1)?.atUs ?? 0), commands: log };
      const others = playback.getState().ghosts.filter(({ id }) => id !== replaces);
      const present = future?.commands ?? commands.filter((entry) => entry.atUs <= atUs);
      if (rewinds) store.clock({ type: 'pause' });
      else if (pausedToLook) store.runInNewBranch();
      this.keep(keeps?.(log) === false ? others : [...others, left], present);
      onArrival?.(left.id);
    });
    if (ending !== 'done' && rewinds && !clock.paused && host === session.destination) session.clock({ type: 'play' });
    return ending;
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
  undo(): Turn {
    const { store } = this;
    return this.inTurn((commands) => {
      if (store.isForTeacher('history')) return;
      const index = this.lastStep(commands);
      const last = commands[index];
      if (!last) return store.tell({ tone: 'info', key: 'nothing-to-undo', params: {} });
      // A slider's gesture is known by the value that it ended at.
      const end =
        last.command.type === 'traffic' && commands.slice(index).findLast((one) => this.continuesGesture(one));
      const what = last.command.type === 'import' ? { key: 'import-undone' } : { code: wordsOf((end || last).command) };
      const { undone, nowUs } = store.playback.getState();
      const onArrival = (id: number): void => {
        store.playback.setState({ undone: [...undone, id] });
        store.tell({ tone: 'info', key: 'undone', params: {}, ...what });
      };
      const future = { commands: commands.slice(0, index), toUs: last.atUs };
      return { atUs: Math.min(last.atUs - 1, nowUs), future, onArrival };
    });
  }

  /** Returns to the branch that the last undo left. */
  redo(): Turn {
    return this.inTurn((commands) => {
      const { undone } = this.store.playback.getState();
      const move = this.moveToGhost(undone.at(-1), commands);
      return move && { ...move, onArrival: () => this.store.playback.setState({ undone: undone.slice(0, -1) }) };
    });
  }

  /** Switches to an inactive branch. The current one becomes a ghost lane, unless it has no commands of its own. */
  returnTo(id: number): Turn {
    return this.inTurn((commands) => this.moveToGhost(id, commands));
  }

  private moveToGhost(id: number | undefined, present: Log): Move | undefined {
    const ghost = this.store.playback.getState().ghosts.find((one) => one.id === id);
    if (!ghost) return undefined;
    return { ...this.moveTo(ghost, present), replaces: ghost.id, keeps: (left) => !isPartOf(left, ghost.commands) };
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
}
