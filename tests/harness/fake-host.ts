import type { HostListener, HostPort } from '../../src/app/state/session/index.ts';
import type { HostMessage, LoggedCommand, SessionFile, ViewerMessage } from '../../src/protocol/index.ts';

const STEP_US = 1_000_000;

/**
 * A simulation host that keeps a command log and a clock, but has no cluster. It does nothing until `step` is called, so
 * a test decides how long a start or a replay takes.
 */
export class FakeHost implements HostPort {
  private readonly listener: HostListener;
  private readonly inbox: ViewerMessage[] = [];
  private session: SessionFile | undefined;
  private log: LoggedCommand[] = [];
  /** A start or replay that is under way. As in the real host, commands go to the old log until it ends. */
  private replay: { log: readonly LoggedCommand[]; toUs: number; keepsPast: boolean } | undefined;
  private nowUs = 0;
  private branch = 0;
  private isClosed = false;

  constructor(listener: HostListener) {
    this.listener = listener;
  }

  post(message: ViewerMessage): void {
    this.inbox.push(structuredClone(message));
  }

  close(): void {
    this.isClosed = true;
  }

  crash(): void {
    if (!this.isClosed) this.listener.failed('out of memory');
  }

  /** Handles the messages that have arrived. With `finishesReplay`, it also ends a start or replay. */
  step(finishesReplay = true): void {
    for (const message of this.inbox.splice(0)) this.handle(message);
    if (this.replay?.keepsPast) this.sendProgress(finishesReplay);
    if (!this.replay || !this.session || !finishesReplay) return;
    const { log, toUs, keepsPast } = this.replay;
    const { seed, naming, revision, topology } = this.session;
    this.replay = undefined;
    this.log = log.filter(({ atUs }) => atUs <= toUs);
    this.nowUs = toUs;
    this.send({
      type: 'reset',
      branch: ++this.branch,
      keepsPast,
      atUs: toUs,
      seed,
      naming,
      revision,
      topology,
      log: this.log,
    });
    this.sendFrame();
  }

  private handle(message: ViewerMessage): void {
    if (message.type === 'start') {
      this.session = message.session;
      this.replay = { log: message.session.commands, toUs: message.session.playheadUs, keepsPast: false };
    } else if (message.type === 'branch' && this.branch > 0) {
      const { commands = this.log, toUs = message.atUs } = message.future ?? {};
      this.replay = { log: commands, toUs, keepsPast: true };
    } else if (message.type === 'cancel' && this.replay?.keepsPast) {
      this.replay = undefined;
      this.sendProgress(true);
      this.send({ type: 'abandoned', ending: 'canceled' });
    } else if (message.type === 'command') {
      const entry = { atUs: (this.nowUs += STEP_US), command: message.command };
      this.log.push(entry);
      this.send({ type: 'logged', entry });
      this.send({ type: 'result', id: message.id, result: { exitCode: 0, stdout: '', stderr: '', problems: [] } });
      this.sendFrame();
    }
  }

  private sendProgress(done: boolean): void {
    this.send({ type: 'progress', what: 'replay', fraction: Number(done), done });
  }

  private sendFrame(): void {
    const { branch, nowUs } = this;
    const empty = {
      changes: [],
      messages: [],
      fates: [],
      rates: [],
      marks: [],
      bookmarks: [],
      output: [],
      upcoming: [],
    };
    const clock = { paused: true, mode: 'auto', speed: 0 } as const;
    this.send({ type: 'frame', seq: 1, revision: 1, branch, nowUs, clock, ...empty });
  }

  private send(message: HostMessage): void {
    if (!this.isClosed) this.listener.message(structuredClone(message));
  }
}
