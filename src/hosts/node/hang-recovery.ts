import { HangPolicy, type HangReport, type SessionFile, type Topology } from '../../protocol/index.ts';
import { RunningSession } from '../../simulation/cluster/running-session.ts';
import { ProgressMonitor } from '../../session/pace/progress-monitor.ts';
import { type InterruptReason, Watchdog } from './watchdog.ts';

/** How the server continues after a hang. */
export interface Recovery {
  readonly session: SessionFile;
  readonly report: HangReport;
  /** The report as a sentence for the console and for clients. */
  readonly message: string;
}

/** Puts the server's runs under a watchdog, and works out the session to restart from after a hang. */
export class HangRecovery {
  readonly watchdog = new Watchdog();
  private readonly monitor = new ProgressMonitor(() => this.watchdog.progress());
  private limitMs = 0;
  private readonly policy = new HangPolicy();

  /** Creates a run that reports its progress, and sets the limit for its cluster. */
  createRun(session: SessionFile): RunningSession {
    this.setLimit(session.topology);
    const run = new RunningSession(session);
    this.monitor.watch(run);
    return run;
  }

  setLimit(topology: Topology): void {
    this.limitMs = this.policy.limitMs(topology);
    this.watchdog.setLimit(this.limitMs);
  }

  turnEnded(): void {
    this.monitor.turnEnded();
  }

  /** Prints what happened. `run` was interrupted while running `session`. */
  recover(session: SessionFile, { cluster }: RunningSession, reason: InterruptReason): Recovery {
    const hang = { atUs: cluster.nowUs, cause: cluster.origins.cause() };
    const { session: next, report } = this.policy.recover(session, hang);
    const message = messageOf(report, reason, this.limitMs);
    console.error(`serve: ${message}`);
    return { session: next, report, message };
  }

  /** Replays the server's first session, without the commands that hang. Rejects if the simulation crashes. */
  async start(first: SessionFile): Promise<RunningSession> {
    try {
      for (let session = first; ;) {
        const run = this.createRun(session);
        const reason = await this.replay(run, session);
        if (reason === undefined) return run;
        session = this.recover(session, run, reason).session;
      }
    } catch (error) {
      this.watchdog.close();
      throw error;
    }
  }

  private replay(run: RunningSession, { commands, playheadUs }: SessionFile): Promise<InterruptReason | undefined> {
    return new Promise((resolve, reject) => {
      this.watchdog.onInterrupt = resolve;
      this.watchdog.run(() => {
        try {
          for (const _ of run.replay(commands, playheadUs)) this.turnEnded();
          resolve(undefined);
        } catch (error) {
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      });
    });
  }
}

function messageOf({ removed, command, isGuess }: HangReport, reason: InterruptReason, limitMs: number): string {
  const problem = reason === 'memory' ? 'used too much memory' : `was blocked for ${Math.round(limitMs / 1_000)} s`;
  const restarted = `the simulation ${problem} and was restarted from its log`;
  if (removed === 0) return `${restarted}; no command was removed`;
  if (!isGuess) return `${restarted} without the command that caused it: ${command}`;
  return `${restarted}; the cause is unknown, so the most recent ${removed === 1 ? 'change was' : 'changes were'} removed: ${command}`;
}
