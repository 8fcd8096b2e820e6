import type { LoggedCommand, SessionFile } from '../../../../protocol/index.ts';
import { TEST_TERMINAL } from '../actions.ts';
import { LessonCluster } from '../lesson-cluster.ts';

/** One call simulates at most this much, so that a worker soon gets to its next request. */
const SLICE_US = 60_000_000;

const startOf = ({ seed, naming, revision, topology }: SessionFile): string =>
  JSON.stringify([seed, naming, revision, topology]);

const isSame = (one: LoggedCommand, other: LoggedCommand | undefined): boolean =>
  one.atUs === other?.atUs && JSON.stringify(one.command) === JSON.stringify(other.command);

/** Whether running on turns a copy into the session's cluster. After an undo or a rewind, it may not. */
function leadsTo(copy: LessonCluster, { commands, playheadUs }: SessionFile): boolean {
  const done = copy.session.commands;
  const nextUs = Math.min(commands[done.length]?.atUs ?? Infinity, playheadUs);
  return copy.nowUs <= nextUs && done.every((entry, index) => isSame(entry, commands[index]));
}

/** Brings a copy one slice closer to the session's playhead. Returns whether it's there. */
function catchUp(copy: LessonCluster, { commands, playheadUs }: SessionFile): boolean {
  const toUs = Math.min(playheadUs, copy.nowUs + SLICE_US);
  for (const { atUs, command } of commands.slice(copy.session.commands.length)) {
    if (atUs > toUs) break;
    copy.advanceTo(atUs);
    copy.executeLogged(command);
  }
  copy.advanceTo(toUs);
  copy.forgetHistory(TEST_TERMINAL);
  return toUs === playheadUs;
}

/**
 * Copies of the learner's cluster that follow it while they work. A cluster can't be cloned, so a new copy replays the
 * whole session. With these, a test replays only the last few seconds.
 */
export class Copies {
  private start = '';
  /** The most advanced one is first. */
  private copies: LessonCluster[] = [];

  /** Does one slice of the work for `count` copies. Returns whether all of them are up to date. */
  prepare(session: SessionFile, count: number): boolean {
    this.fill(session, count);
    let budgetUs = SLICE_US;
    return this.copies.slice(0, count).every((copy) => {
      if (budgetUs <= 0) return false;
      budgetUs -= session.playheadUs - copy.nowUs;
      return catchUp(copy, session);
    });
  }

  /** Does one slice of the work for one copy, and hands it over if it's up to date. */
  take(session: SessionFile): LessonCluster | undefined {
    return this.prepare(session, 1) ? this.copies.shift() : undefined;
  }

  private fill(session: SessionFile, count: number): void {
    const start = startOf(session);
    this.copies = start === this.start ? this.copies.filter((copy) => leadsTo(copy, session)) : [];
    this.start = start;
    while (this.copies.length < count) this.copies.push(new LessonCluster({ ...session, commands: [], playheadUs: 0 }));
  }
}
