import { commandOf, SETUP_TERMINAL } from './actions.ts';
import type { ClusterView } from './conditions/view.ts';
import type { Action } from './schema.ts';
import {
  applyChange,
  emptyTables,
  indexAfter,
  Messages,
  type MarkRecord,
  type MessageRecord,
  type OutputRecord,
  type SessionFile,
  type SimulationCommand,
  type Tables,
  type TallyRecord,
} from '../../../protocol/index.ts';
import { type Call, HeadlessCluster } from '../../../session/headless-cluster.ts';

/** The ID of the learner's terminal, as in the page. */
const LEARNER_TERMINAL = 'page';

const after = <T extends { readonly atUs: number }>(records: readonly T[], fromUs: number): readonly T[] =>
  records.slice(indexAfter(records, fromUs));

/** A headless cluster that shows a lesson the same records that the page would. */
export class LessonCluster extends HeadlessCluster implements ClusterView {
  private readonly mutableTables = emptyTables();
  private allMarks: MarkRecord[] = [];
  private readonly allTallies: TallyRecord[] = [];
  private allOutput: OutputRecord[] = [];
  private allMessages = new Messages();
  /** If set, `output` has only this terminal's records. */
  private terminal: string | undefined;

  /** Replays a session up to its playhead. `playFrame` needs `isPaced`, which makes the cluster slower. */
  constructor(session: SessionFile, { isPaced = false } = {}) {
    super(session, { observe: isPaced || 'state' });
    this.observe();
  }

  get tables(): Tables {
    return this.mutableTables as Tables;
  }

  marks = (fromUs: number): readonly MarkRecord[] => after(this.allMarks, fromUs);
  tallies = (fromUs: number): readonly TallyRecord[] => after(this.allTallies, fromUs);
  output = (fromUs: number): readonly OutputRecord[] => after(this.allOutput, fromUs);
  messages = (fromUs: number): readonly MessageRecord[] => this.allMessages.between(fromUs, Infinity);

  /** Starts an action, which takes effect as time passes. */
  start(action: Action, terminal: string = LEARNER_TERMINAL): Call {
    const command = commandOf(action, terminal);
    return command ? super.execute(command) : {};
  }

  /** Presses Ctrl+C. */
  interrupt(terminal: string = LEARNER_TERMINAL): void {
    super.execute({ type: 'terminal', terminal, input: '\u0003' });
  }

  /** Drops the marks, messages and output so far, and from now on keeps only one terminal's output. */
  forgetHistory(terminal: string): void {
    [this.allMarks, this.allOutput, this.allMessages, this.terminal] = [[], [], new Messages(), terminal];
  }

  /** Also shows what the command does at once. */
  override execute(command: SimulationCommand): Call {
    const call = super.execute(command);
    this.observe();
    return call;
  }

  override finish(call: Call, limitUs: number): Call['result'] {
    const result = super.finish(call, limitUs);
    this.observe();
    return result;
  }

  override advance(us: number): void {
    super.advance(us);
    this.observe();
  }

  private observe(): void {
    const { changes, marks, messages, fates, output, tallies = [] } = this.takeRecords();
    for (const change of changes) applyChange(this.mutableTables, change);
    for (const mark of marks) this.allMarks.push(mark);
    for (const tally of tallies) this.allTallies.push(tally);
    for (const record of output)
      if (record.terminal !== SETUP_TERMINAL && record.terminal === (this.terminal ?? record.terminal))
        this.allOutput.push(record);
    this.allMessages.take(messages, fates, []);
  }
}
