import { commandOf, SETUP_TERMINAL } from '../features/lesson/logic/actions.ts';
import type { ClusterView } from '../features/lesson/logic/conditions/view.ts';
import type { Action } from '../features/lesson/logic/schema.ts';
import {
  applyChange,
  emptyTables,
  indexAfter,
  Messages,
  type CommandResult,
  type MarkRecord,
  type MessageRecord,
  type OutputRecord,
  type SessionFile,
  type SimulationCommand,
  type Tables,
  type TallyRecord,
} from '../protocol/index.ts';
import { Run } from '../simulation/cluster/run.ts';

/** The ID of the learner's terminal, as in the page. */
const LEARNER_TERMINAL = 'page';

/** A command that was given. `result` is set when it ends. */
export interface Call {
  result?: CommandResult;
}

const after = <T extends { readonly atUs: number }>(records: readonly T[], fromUs: number): readonly T[] =>
  records.slice(indexAfter(records, fromUs));

/**
 * A running cluster without a page. It shows a lesson the same records that the page would. Every lazy module of the
 * simulation must be loaded first, as `preload.ts` does.
 */
export class HeadlessCluster implements ClusterView {
  private readonly run: Run;
  private readonly mutableTables = emptyTables();
  private readonly allMarks: MarkRecord[] = [];
  private readonly allTallies: TallyRecord[] = [];
  private readonly allOutput: OutputRecord[] = [];
  private readonly allMessages = new Messages();

  /** Replays a session up to its playhead. */
  constructor(session: SessionFile) {
    this.run = new Run(session);
    for (const _ of this.run.replay(session.commands, session.playheadUs));
    this.observe();
  }

  get nowUs(): number {
    return this.run.cluster.nowUs;
  }

  get tables(): Tables {
    return this.mutableTables as Tables;
  }

  marks = (fromUs: number): readonly MarkRecord[] => after(this.allMarks, fromUs);
  tallies = (fromUs: number): readonly TallyRecord[] => after(this.allTallies, fromUs);
  output = (fromUs: number): readonly OutputRecord[] => after(this.allOutput, fromUs);
  messages = (fromUs: number): readonly MessageRecord[] => this.allMessages.between(fromUs, Infinity);

  /** The session that reproduces this cluster. */
  get session(): SessionFile {
    return this.run.session();
  }

  /** Starts an action, which takes effect as time passes. */
  start(action: Action, terminal: string = LEARNER_TERMINAL): Call {
    const call: Call = {};
    const command = commandOf(action, terminal);
    if (command) this.run.execute(command, (result) => (call.result = result));
    return call;
  }

  /** Carries out a command from a log. */
  execute(command: SimulationCommand): void {
    this.run.execute(command);
    this.observe();
  }

  /** Presses Ctrl+C in the learner's terminal. */
  interrupt(): void {
    this.run.execute({ type: 'terminal', terminal: LEARNER_TERMINAL, input: '\u0003' });
  }

  advance(us: number): void {
    for (const _ of this.run.replay([], this.nowUs + us));
    this.observe();
  }

  private observe(): void {
    const { changes, marks, messages, fates, output, tallies = [] } = this.run.observer.take();
    for (const change of changes) applyChange(this.mutableTables, change);
    for (const mark of marks) this.allMarks.push(mark);
    for (const tally of tallies) this.allTallies.push(tally);
    for (const record of output) if (record.terminal !== SETUP_TERMINAL) this.allOutput.push(record);
    this.allMessages.take(messages, fates, []);
  }
}
