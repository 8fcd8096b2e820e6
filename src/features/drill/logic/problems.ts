import { distinct, groupBy, worstFirst } from './collections.ts';
import type { DrillCause, DataLoss, FailureOutcome, Finding, DrillVerdict, WorkloadOutcome } from './types.ts';

/** The severity of an outage that ends. */
export const OUTAGE = 3;

/** 0 without harm, then degraded for a while, degraded for good, an outage that ends and one that doesn't. */
export function severityOf(workload: WorkloadOutcome | undefined): number {
  const harm = workload?.harm;
  return harm ? (harm.verdict === 'outage' ? OUTAGE : 1) + Number(harm.isLasting) : 0;
}

/** The workloads with this verdict, or with any, worst first. */
export const harmedIn = ({ workloads }: FailureOutcome, verdict?: DrillVerdict): string[] =>
  worstFirst(
    Object.keys(workloads).filter((id) => workloads[id]!.harm && (!verdict || workloads[id]!.harm.verdict === verdict)),
    (id) => [severityOf(workloads[id])],
  );

export const lossIn = ({ dataLoss }: FailureOutcome, id: string): DataLoss | undefined =>
  dataLoss?.find(({ workload }) => workload === id);

export function worstFailures(outcomes: readonly FailureOutcome[]): FailureOutcome[] {
  return worstFirst(outcomes, ({ workloads, dataLoss = [], blocked, pending }) => {
    const severities = Object.values(workloads).map(severityOf);
    const counts = [4, 3, 2, 1].map((severity) => severities.filter((one) => one === severity).length);
    return [dataLoss.length, ...counts, Number(blocked !== undefined), pending.length];
  });
}

export const deadEndpointsIn = ({ services }: FailureOutcome): string[] =>
  Object.keys(services).filter((name) => services[name]!.deadEndpoints);

/** Whether a failure harms no workload and leaves nothing behind. */
export const isHarmless = (outcome: FailureOutcome): boolean =>
  harmedIn(outcome).length + outcome.pending.length + deadEndpointsIn(outcome).length === 0 &&
  !outcome.dataLoss &&
  !outcome.blocked &&
  !outcome.capped;

/** What a reader would compare. Durations count by the minute, and the names of pods and nodes don't count. */
function signatureOf(outcome: FailureOutcome): string {
  if (isHarmless(outcome)) return '';
  const { workloads, pending, blocked, capped, dataLoss, secondNode } = outcome;
  const harms = harmedIn(outcome).map((id) => {
    const { least, after, afterRange, harm } = workloads[id]!;
    return [id, least, after, afterRange, harm!.verdict, harm!.isLasting || Math.round(harm!.seconds / 60)];
  });
  const stuck = pending.map(({ workload, count, state, reason }) => [workload, count, state, reason]);
  return JSON.stringify([harms, stuck, blocked?.budgets, deadEndpointsIn(outcome), capped, dataLoss, secondNode]);
}

/** Groups the failures that end the same way, worst first. The harmless ones are one group. */
export const foldFailures = (outcomes: readonly FailureOutcome[]): FailureOutcome[][] => [
  ...groupBy(worstFailures(outcomes), signatureOf).values(),
];

/** A workload that a failure harms, or whose pods it leaves Pending or can't evict. */
export interface DrillProblem {
  readonly workload: string;
  /** The failure that is worst for it. */
  readonly outcome: FailureOutcome;
  /** The main cause, if one is clear. */
  readonly finding: Finding | undefined;
}

/** A workload's findings start with the one that explains why it lost its pods. */
const problemIn = (outcome: FailureOutcome, workload: string): DrillProblem => ({
  workload,
  outcome,
  finding: outcome.findings.find((one) => one.workload === workload),
});

/** The problems of one failure, worst first. */
export const problemsIn = (outcome: FailureOutcome): DrillProblem[] =>
  [...new Set([...harmedIn(outcome), ...outcome.findings.map(({ workload }) => workload)])].map((id) =>
    problemIn(outcome, id),
  );

export const causeOf = ({ finding }: DrillProblem): DrillCause | 'other' => finding?.cause ?? 'other';

/** One problem for each workload and cause, grouped by cause. Groups and their problems are worst first. */
export function problemsByCause(outcomes: readonly FailureOutcome[]): DrillProblem[][] {
  const all = worstFirst(worstFailures(outcomes).flatMap(problemsIn), ({ workload, outcome }) => [
    severityOf(outcome.workloads[workload]),
    Number(outcome.blocked !== undefined),
  ]);
  const worst = [...groupBy(all, (one) => `${causeOf(one)} ${one.workload}`).values()].map(([first]) => first!);
  return [...groupBy(worst, causeOf).values()];
}

/** A workload that loses data, with the failure in which it loses the most, and each kind in which it loses any. */
export interface Loss {
  readonly loss: DataLoss;
  readonly outcome: FailureOutcome;
  readonly kinds: readonly FailureOutcome['kind'][];
}

/** A drain stands for the other failures where it can, because every node upgrade has one. */
export function lossesIn(outcomes: readonly FailureOutcome[]): Loss[] {
  const all = outcomes.flatMap((outcome) => (outcome.dataLoss ?? []).map((loss) => ({ loss, outcome })));
  const losses = [...groupBy(all, ({ loss }) => loss.workload).values()].map((same) => {
    const worst = worstFirst(same, ({ loss, outcome }) => [loss.pods, Number(outcome.kind === 'drain')])[0]!;
    return { ...worst, kinds: distinct(same.map(({ outcome }) => outcome.kind)) };
  });
  return worstFirst(losses, ({ loss }) => [loss.pods / loss.before]);
}

/** The workloads that some failure gives this verdict. One with an outage doesn't also count as degraded. */
export function workloadsWith(outcomes: readonly FailureOutcome[], verdict: DrillVerdict): string[] {
  const idsWith = (one: DrillVerdict) => new Set(worstFailures(outcomes).flatMap((outcome) => harmedIn(outcome, one)));
  const out = idsWith('outage');
  return verdict === 'outage' ? [...out] : [...idsWith('degraded')].filter((id) => !out.has(id));
}
