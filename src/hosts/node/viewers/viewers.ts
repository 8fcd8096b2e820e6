import type {
  Answer,
  ClockCommand,
  Question,
  Refusal,
  SimulationCommand,
  ViewerMessage,
} from '../../../protocol/index.ts';
import { answerQuestion } from '../../../simulation/cluster/answers.ts';
import type { RunningSession } from '../../../simulation/cluster/running-session.ts';
import { hasSecrets } from '../auth/secret-access.ts';
import type { Seat, ServerHooks } from '../plugin.ts';
import type { ServerHost } from '../server-host.ts';
import { CompactFrames } from './compact-frames.ts';
import { Frames } from './frames.ts';
import { redactedAnswer } from './redact.ts';
import { Viewer, type ViewerWire } from './viewer.ts';

/** How long sending frames may block the server in one turn. Viewers that are skipped go first in the next turn. */
const BUDGET_MS = 8;
const READ_ONLY = 'this page has read-only access to the cluster';

/** All pages connected to one host. They all see the effects of each other's actions. */
export class Viewers {
  private readonly viewers = new Set<Viewer>();
  private readonly serverHost: ServerHost;
  private readonly frames: Frames;
  private readonly compactFrames: CompactFrames;
  private readonly hooks: readonly ServerHooks[];

  constructor(serverHost: ServerHost, hooks: readonly ServerHooks[] = []) {
    this.serverHost = serverHost;
    this.hooks = hooks;
    this.frames = new Frames(
      serverHost,
      hooks.some(({ access }) => access),
    );
    this.compactFrames = new CompactFrames(serverHost, true);
    serverHost.onTurn = () => this.turn();
    serverHost.onReset = (keepsPast, place) => {
      this.frames.forget();
      this.compactFrames.forget();
      for (const viewer of this.viewers) viewer.reset(keepsPast && viewer.wantsFrames ? place : undefined);
      this.look();
      for (const one of hooks) one.onReset?.();
    };
    serverHost.onProgress = (fraction, done) => {
      for (const viewer of this.viewers) viewer.send({ type: 'progress', what: 'replay', fraction, done });
    };
    serverHost.onHang = (report) => {
      for (const one of hooks) one.onHang?.(report);
      // The command and the log may contain Secrets.
      const redacted = { removed: report.removed, isGuess: report.isGuess, command: '' };
      for (const viewer of this.viewers) viewer.send({ type: 'hung', ...(viewer.readOnly ? redacted : report) });
    };
    serverHost.watched = () => this.viewers.size > 0;
  }

  /**
   * Adds a page that has connected. A `readOnly` page can't change the cluster. A page that `isCompact` must be in a
   * class. It gets compact frames, and none until it asks.
   */
  add(wire: ViewerWire, readOnly = false, seat?: Seat, isCompact = false): Viewer {
    const viewer = new Viewer(this.serverHost, isCompact ? this.compactFrames : this.frames, wire, readOnly, seat);
    viewer.wantsFrames = !isCompact;
    if (viewer.mayWatch) this.viewers.add(viewer);
    for (const one of this.hooks) one.onConnect?.(viewer);
    return viewer;
  }

  remove(viewer: Viewer): void {
    this.viewers.delete(viewer);
    for (const one of this.hooks) one.onDisconnect?.(viewer);
    this.look();
  }

  /** Handles one message of a page. */
  receive(viewer: Viewer, message: ViewerMessage): void {
    if (!viewer.mayWatch && message.type !== 'command') return;
    switch (message.type) {
      case 'ack':
        return viewer.ack(message.seq);
      case 'frames':
        return void (viewer.wantsFrames = message.on);
      case 'ask':
        return this.ask(viewer, message.id, message.question);
      case 'look':
        viewer.looksAt = message.look;
        return this.look();
      case 'command':
        return this.command(viewer, message.id, message.command);
      case 'branch':
        return void this.fork(viewer, message);
      default:
        if (!viewer.readOnly) this.steer(message);
    }
  }

  /** Any viewer can cancel the replay, or start another in its place. */
  private async fork(viewer: Viewer, { atUs, future, resend }: ViewerMessage & { type: 'branch' }): Promise<void> {
    const { run } = this.serverHost;
    if (!viewer.readOnly && viewer.seat?.erasesWork(run, atUs))
      return viewer.send({ type: 'abandoned', ending: 'canceled', isRefused: true });
    if (!viewer.readOnly) await this.serverHost.fork(atUs, future, resend);
    if (run === this.serverHost.run)
      viewer.send({ type: 'abandoned', ending: viewer.readOnly ? 'failed' : 'canceled' });
  }

  /** Responds to an invalid command with an error. */
  refuse(viewer: Viewer, id: number, { field, code, limit = '' }: Refusal): void {
    this.answer(viewer, id, `${field}: ${code} ${limit}`.trim());
  }

  private turn(): void {
    for (const one of this.hooks) one.onTurn?.();
    const endMs = performance.now() + BUDGET_MS;
    this.frames.turn();
    this.compactFrames.turn();
    for (const viewer of [...this.viewers]) {
      // Compact pages that were served in different turns would each need a frame of their own from then on.
      if (viewer.frames !== this.compactFrames && performance.now() > endMs) continue;
      this.viewers.delete(viewer);
      this.viewers.add(viewer);
      viewer.turn();
    }
  }

  /** Every viewer gets full detail for whatever any viewer is looking at. */
  private look(): void {
    const keys = new Set([...this.viewers].flatMap(({ looksAt }) => looksAt));
    this.serverHost.run.observer.look([...keys]);
  }

  private ask(viewer: Viewer, id: number, question: Question): void {
    const allowance = viewer.seat?.allowance;
    if (!allowance) void this.reply(viewer, id, question);
    else if (!allowance.ask(() => this.reply(viewer, id, question))) viewer.close('too many questions');
  }

  /** Resolves with the time that the answer took, in ms. */
  private async reply(viewer: Viewer, id: number, question: Question): Promise<number> {
    let startMs = performance.now();
    try {
      const answer = await this.serverHost.read((run) => {
        startMs = performance.now();
        return answerFor(viewer, run, question);
      });
      viewer.send({ type: 'answer', id, answer });
    } catch (error) {
      console.error(`serve: a viewer's question wasn't answered: ${String(error)}`);
    }
    return performance.now() - startMs;
  }

  private command(viewer: Viewer, id: number, command: SimulationCommand): void {
    const admitted = viewer.readOnly ? (viewer.seat?.admit(command) ?? READ_ONLY) : command;
    if (typeof admitted === 'string') return this.answer(viewer, id, admitted);
    void this.serverHost.execute(admitted).then((result) => {
      viewer.seat?.onResult(admitted, result);
      viewer.send({ type: 'result', id, result });
    });
  }

  private answer(viewer: Viewer, id: number, stderr: string): void {
    viewer.send({ type: 'result', id, result: { exitCode: 1, stdout: '', stderr, problems: [] } });
  }

  private steer(
    message: Exclude<ViewerMessage, { type: 'ack' | 'frames' | 'ask' | 'look' | 'command' | 'branch' }>,
  ): void {
    switch (message.type) {
      case 'start':
        for (const one of this.hooks) one.onSession?.(message.session);
        return void this.serverHost.restart(message.session);
      case 'cancel':
        return this.serverHost.cancel();
      case 'clock':
        return this.clock(message.command);
      // The clock is shared, so one page's lesson or slider doesn't set its pace.
      case 'draws':
      case 'hurry':
      case 'direct':
      case 'effect':
      case 'rush':
      case 'proceed':
        return;
    }
  }

  private clock(command: ClockCommand): void {
    const { serverHost } = this;
    switch (command.type) {
      case 'play':
        return serverHost.play();
      case 'pause':
        return serverHost.pause();
      case 'speed':
        return serverHost.setSpeed(command.speed);
      case 'advance':
        serverHost.pause();
        return void serverHost.advanceBy(Math.max(0, command.toUs - serverHost.nowUs));
      case 'step':
      case 'next':
        return serverHost.stepOn(command.type);
    }
  }
}

function answerFor({ readOnly, seat }: Viewer, run: RunningSession, question: Question): Answer {
  if (readOnly && seat) return seat.answer(run, question);
  return (readOnly && hasSecrets(run) ? redactedAnswer : answerQuestion)(run, question);
}
