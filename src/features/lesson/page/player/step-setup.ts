import { commandMayWrite, type Store } from '../../../../app/state/index.ts';
import type { LoggedCommand } from '../../../../protocol/index.ts';
import { commandOf, isSameCommand, SETUP_TERMINAL } from '../../logic/actions.ts';
import { isTask } from '../../logic/lesson.ts';
import type { Playthrough, Visit } from '../../logic/playthrough.ts';
import type { Action } from '../../logic/schema.ts';
import { MAX_SETUP_WAIT_US, waitsForSetup } from '../../logic/script.ts';
import { type LoadedLesson, textIn } from '../course/load.ts';
import { performQuietly } from './perform.ts';

/** Each rewind to a step moves its start back by 1 µs. This leaves room for many. */
const REWIND_US = 50;

/** The positions in the log of the actions that were performed when a step was left. They're the first ones. */
function positionsIn(log: readonly LoggedCommand[], actions: readonly Action[], left: Visit | undefined): number[] {
  if (left?.leftUs === undefined) return [];
  const commands = actions.flatMap((action) => commandOf(action, SETUP_TERMINAL) ?? []);
  const positions: number[] = [];
  for (const [position, { atUs, command }] of log.entries()) {
    const next = commands[positions.length];
    // Trying again moves `leftUs` past the setup.
    if (next && atUs >= (left.passedUs ?? left.us) && isSameCommand(next, command)) positions.push(position);
  }
  return positions;
}

/** Performs a step's `setup` in the page, and follows it to its end. */
export class StepSetup {
  /** How many of its commands aren't in the log yet. */
  pending = 0;
  /** When the learner first changed something during the setup's wait, if that wait then failed. */
  interruptedUs: number | undefined;
  private started: readonly { readonly action: Action; readonly position: number }[] = [];
  private startUs = 0;
  private readonly store: Store;

  constructor(store: Store) {
    this.store = store;
  }

  /** Performs the actions, except those in the log or the queue because the previous step was `left` before. */
  start(actions: readonly Action[], left: Visit | undefined): void {
    const { file } = this.store.session;
    const queued = this.store.queue.commands.map((command) => ({ atUs: file.playheadUs, command }));
    const commands = [...file.commands, ...queued];
    const logged = positionsIn(commands, actions, left);
    const missing = actions.slice(logged.length);
    const positions = [...logged, ...missing.map((_, index) => commands.length + index)];
    this.started = actions.map((action, index) => ({ action, position: positions[index]! }));
    this.pending += positions.filter((position) => position >= file.commands.length).length;
    this.startUs = commands[logged[0] ?? -1]?.atUs ?? this.store.playback.getState().nowUs;
    for (const action of missing) void performQuietly(this.store, action, SETUP_TERMINAL);
  }

  /** Call this when the wait fails. What the learner does afterward is a repair, not an interruption. */
  noteStuck(left: Visit | undefined): void {
    const later = this.store.session.file.commands.slice((this.started.at(-1)?.position ?? Infinity) + 1);
    const leftUs = left?.leftUs ?? Infinity;
    const isRetry = leftUs > this.startUs;
    this.interruptedUs = isRetry ? undefined : later.find(({ command }) => commandMayWrite(command))?.atUs;
  }

  private get running(): Action[] {
    const { commands } = this.store.session.file;
    return this.started
      .filter(({ position }) => commands[position]?.exitCode === undefined)
      .map(({ action }) => action);
  }

  /** When a step stops waiting for a setup that is still running. */
  get deadlineUs(): number | undefined {
    const us = this.startUs + MAX_SETUP_WAIT_US;
    return this.running.length > 0 && us > this.store.playback.getState().nowUs ? us : undefined;
  }

  /** Whether it's too early to show the next step. */
  delays({ lesson: { steps }, index }: Playthrough): boolean {
    const [from, to, { nowUs }] = [steps[index], steps[index + 1]!, this.store.playback.getState()];
    if (this.pending > 0 || waitsForSetup(to, this.running, nowUs - this.startUs)) return true;
    // A step must start after its setup and after what completed the task before it, or a rewind would undo them.
    const lastUs = this.store.session.file.commands.at(-1)?.atUs ?? -Infinity;
    return (to.setup.length > 0 || (!!from && isTask(from))) && nowUs < lastUs + REWIND_US;
  }
}

/** Saves the lesson's title with its session, and that the first step's setup isn't the learner's work. */
export function labelSession({ session, settings }: Store, lesson: LoadedLesson): void {
  const { title } = textIn(lesson, settings.getState().language);
  session.saved.label(title, lesson.session.commands.length + lesson.steps[0]!.setup.length);
}
