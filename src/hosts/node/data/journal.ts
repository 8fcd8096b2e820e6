import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { HangPolicy, isChange } from '../../../protocol/host/hang.ts';
import { withoutExitCode } from '../../../protocol/sessions/outcomes.ts';
import type { ApiSink } from '../../../simulation/cluster/api.ts';
import type { RunningSession } from '../../../simulation/cluster/running-session.ts';
import type { Speed } from '../options.ts';
import type { LogFile } from './log-file.ts';
import { commandRecord, type JournalRecord, type SavedClock, sessionRecord, valueRecord } from './records.ts';

/** How often the time is recorded while nothing else is. */
const CLOCK_EVERY_MS = 1_000;

/** What a journal records: a ServerHost. */
interface Source {
  readonly run: RunningSession;
  readonly speed: Speed;
  readonly paused: boolean;
}

/** Appends a server's changes to its log file, and holds back each response until what it confirms is on disk. */
export class Journal {
  private readonly file: LogFile<JournalRecord>;
  private readonly source: Source;
  private readonly values: Map<string, unknown>;
  private readonly onFailure: (error: unknown) => void;
  /** The run in the file, and how many of its commands are there. */
  private run: RunningSession;
  private commands: number;
  /** The exit codes that those commands have gotten since, by index. */
  private readonly exits = new Map<number, number>();
  private clock: SavedClock | undefined;
  private clockWrittenAtMs = 0;
  private needsSync = false;
  private isClosed = false;
  private held: (() => void)[] = [];

  /**
   * The file must already contain `values` and the source's session. If a write fails, `onFailure` is called, and
   * nothing more is written or acknowledged.
   */
  constructor(
    file: LogFile<JournalRecord>,
    source: Source,
    values: ReadonlyMap<string, unknown>,
    onFailure: (error: unknown) => void,
  ) {
    this.file = file;
    this.source = source;
    this.values = new Map(values);
    this.onFailure = onFailure;
    this.run = source.run;
    this.commands = source.run.log.length;
    this.followExits();
  }

  /** Calls `respond` once everything so far is saved. Calls keep their order, and those of one turn share a sync. */
  afterSaving(respond: () => void): void {
    if (this.held.push(respond) > 1) return;
    setImmediate(() => {
      const held = this.held.splice(0);
      this.save();
      if (!this.isClosed) for (const one of held) one();
    });
  }

  /** A sink that passes everything on through `afterSaving`. */
  holding(sink: ApiSink): ApiSink {
    return {
      onAnswer: (answer) => this.afterSaving(() => sink.onAnswer(answer)),
      onEvent: (event) => this.afterSaving(() => sink.onEvent(event)),
      onEnd: () => this.afterSaving(() => sink.onEnd()),
    };
  }

  /** Writes what is new and the exact time. Syncs unless there were only read requests and the passing of time. */
  save(): void {
    this.write(() => {
      const records = [...this.sessionRecords(), ...this.clockRecords()];
      if (records.length > 0) this.file.append(records);
      if (this.needsSync) this.file.sync();
      this.needsSync = false;
    });
  }

  /** Call this before each frame. Like `save`, but a running clock alone is recorded only once a second. */
  saveIfDue(): void {
    const { run, speed, paused } = this.source;
    const isSame = run.log.length === this.commands && speed === this.clock?.speed && paused === this.clock.paused;
    if (!isSame || paused || this.needsSync || performance.now() - this.clockWrittenAtMs >= CLOCK_EVERY_MS) this.save();
  }

  /** Writes values that aren't part of the session. They are synced by the next `save`. */
  set(changes: Readonly<Record<string, unknown>>): void {
    const records = Object.entries(changes)
      .filter(([key, value]) => value !== this.values.get(key))
      .map(([key, value]) => valueRecord(key, this.values.get(key), value));
    for (const [key, value] of Object.entries(changes)) this.values.set(key, value);
    if (records.length === 0) return;
    this.needsSync = true;
    this.write(() => this.file.append(records));
  }

  /**
   * Call this when the run has crashed. It would crash again after every restart, so this removes the cause as the
   * watchdog would, and keeps the whole session in a file of its own.
   */
  crashed(): void {
    this.save();
    this.write(() => {
      const { cluster, log } = this.run;
      const original = this.run.session();
      const { session, report } = new HangPolicy().recover(original, {
        atUs: cluster.nowUs,
        cause: cluster.origins.cause(),
      });
      const path = join(dirname(this.file.path), `crash-${Date.now()}.json`);
      writeFileSync(path, JSON.stringify(original), { mode: 0o600, flush: true });
      this.file.append([sessionRecord(log, session)]);
      this.file.sync();
      const cause = report.isGuess ? 'the most recent change' : 'the command that caused the crash';
      const next = report.removed === 0 ? '' : ` The next start continues without ${cause}: ${report.command}`;
      console.error(`serve: the simulation crashed, and its session was copied to ${path}.${next}`);
    });
    this.isClosed = true;
  }

  close(): void {
    this.needsSync = true;
    this.save();
    this.isClosed = true;
    this.file.close();
  }

  private sessionRecords(): readonly JournalRecord[] {
    const { run } = this.source;
    const [before, count] = [this.run, this.commands];
    [this.run, this.commands] = [run, run.log.length];
    const added = run.log.slice(count);
    this.needsSync ||= run !== before || added.some(({ command }) => isChange(command));
    if (run === before) return added.map(commandRecord);
    const written = before.log
      .slice(0, count)
      .map((one, index) => (this.exits.has(index) ? withoutExitCode(one) : one));
    this.followExits();
    return [sessionRecord(written, run.session())];
  }

  private followExits(): void {
    this.exits.clear();
    this.run.onExit = (index, exitCode) => {
      if (index < this.commands) this.exits.set(index, exitCode);
    };
  }

  private clockRecords(): readonly JournalRecord[] {
    const { run, speed, paused } = this.source;
    const before = this.clock;
    this.clock = { atUs: run.cluster.nowUs, speed, paused };
    const isSet = speed !== before?.speed || paused !== before.paused;
    const exits = [...this.exits];
    if (!isSet && this.clock.atUs === before.atUs && exits.length === 0) return [];
    this.exits.clear();
    this.needsSync ||= isSet;
    this.clockWrittenAtMs = performance.now();
    return [{ type: 'clock', ...this.clock, ...(exits.length > 0 && { exits }) }];
  }

  private write(work: () => void): void {
    if (this.isClosed) return;
    try {
      work();
    } catch (error) {
      this.isClosed = true;
      this.onFailure(error);
    }
  }
}
