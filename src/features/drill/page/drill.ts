import { createStore } from 'zustand/vanilla';
import type { DrillPlan, DrillReply, DrillRequest, Failure, FailureOutcome, Finding } from '../logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { type Crash, JobRunner, type RunnerOptions } from '../../../session/jobs/runner.ts';

export type Fix = NonNullable<Finding['fix']>;

/** A failure hasn't been tried while it has neither an outcome nor a crash. */
export interface Row extends Failure {
  readonly outcome?: FailureOutcome;
  readonly crash?: Crash | undefined;
}

export interface Report {
  /** The cluster before any failure. */
  readonly session: SessionFile;
  readonly isRunning: boolean;
  readonly plan?: DrillPlan;
  /** Set if a step before the failures crashed. */
  readonly crash?: Crash | undefined;
  readonly rows: readonly Row[];
}

/** The drill on a copy of the cluster with some changes. Until `isChanged`, its session is the original one. */
export interface Trial extends Report {
  readonly fixes: readonly Fix[];
  readonly isChanged: boolean;
  /** The error messages of the commands that failed. */
  readonly errors: readonly string[];
}

interface DrillState {
  readonly report?: Report | undefined;
  readonly trial?: Trial | undefined;
}

/** The cluster's own DNS Service exists even if the user has deployed nothing. */
const hasOwnService = ({ services }: DrillPlan): boolean =>
  Object.keys(services).some((name) => name !== 'kube-system/kube-dns');

/** Why a plan has nothing to try, if so. */
export const emptyReason = (plan: DrillPlan): 'noNode' | 'noService' | undefined =>
  plan.failures.length === 0 ? 'noNode' : hasOwnService(plan) ? undefined : 'noService';

export const isComplete = ({ rows }: Report): boolean => rows.length > 0 && rows.every(({ outcome }) => outcome);

/** Runs a failure drill in workers, and keeps its report. One drill or trial runs at a time. */
export class Drill {
  readonly state = createStore<DrillState>()(() => ({}));
  private readonly runner: JobRunner<DrillRequest, DrillReply>;

  constructor(options: RunnerOptions) {
    this.runner = new JobRunner('drill', options);
  }

  /** Replaces the report with a new drill on this session. */
  start(session: SessionFile): void {
    this.clear();
    this.state.setState({ report: { session, isRunning: true, rows: [] } });
    this.resume();
  }

  /** Makes the changes in a copy of the report's cluster, and runs the drill on that. */
  tryFixes(fixes: readonly Fix[]): void {
    this.cancel();
    const { session } = this.state.getState().report!;
    this.state.setState({ trial: { session, isRunning: true, rows: [], fixes, isChanged: false, errors: [] } });
    this.resume();
  }

  /** Runs what was canceled or has crashed. Finished rows stay. */
  resume(): void {
    this.runner.close();
    const rows = this.current.rows.map((row) => ({ ...row, crash: undefined }));
    this.update({ isRunning: true, crash: undefined, rows });
    void this.run();
  }

  /** Ends the workers. Finished rows stay. */
  cancel(): void {
    this.runner.close();
    if (this.state.getState().report) this.update({ isRunning: false });
  }

  /** Ends the trial. With `keep`, its report replaces the original one. */
  endTrial(keep = false): void {
    this.cancel();
    this.state.setState(({ report, trial }) => ({ report: keep ? trial : report, trial: undefined }));
  }

  clear(): void {
    this.runner.close();
    this.state.setState({}, true);
  }

  private get current(): Report {
    const { report, trial } = this.state.getState();
    return trial ?? report!;
  }

  private update(changes: Partial<Trial>): void {
    this.state.setState(({ report, trial }) =>
      trial ? { trial: { ...trial, ...changes } } : { report: { ...report!, ...changes } },
    );
  }

  /** Canceling closes the runner, and so leaves this waiting forever. */
  private async run(): Promise<void> {
    const crash = (await this.change()) ?? (await this.plan());
    if (crash) this.update({ crash });
    else await Promise.all(this.current.rows.flatMap((row, index) => (row.outcome ? [] : this.tryRow(row, index))));
    this.cancel();
  }

  private async ask<R extends DrillRequest>(request: R): Promise<Extract<DrillReply, { step: R['step'] }> | Crash> {
    const outcome = await this.runner.run(request);
    return 'result' in outcome ? (outcome.result as Extract<DrillReply, { step: R['step'] }>) : outcome;
  }

  private async change(): Promise<Crash | undefined> {
    const { trial } = this.state.getState();
    if (!trial || trial.isChanged) return undefined;
    const commands = trial.fixes.flatMap((fix) => fix.commands);
    const reply = await this.ask({ step: 'fix', session: trial.session, commands });
    if ('reason' in reply) return reply;
    this.update({ session: reply.session, errors: reply.errors ?? [], isChanged: true });
    return undefined;
  }

  private async plan(): Promise<Crash | undefined> {
    if (this.current.plan) return undefined;
    const reply = await this.ask({ step: 'plan', session: this.current.session });
    if ('reason' in reply) return reply;
    this.update({ plan: reply.plan, rows: emptyReason(reply.plan) ? [] : reply.plan.failures });
    return undefined;
  }

  private async tryRow({ kind, target }: Failure, index: number): Promise<void> {
    const failure = { kind, target };
    const reply = await this.ask({ step: 'failure', session: this.current.session, failure });
    const row = 'reason' in reply ? { ...failure, crash: reply } : { ...failure, outcome: reply.outcome };
    this.update({ rows: this.current.rows.with(index, row) });
  }
}
