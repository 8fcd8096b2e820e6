// A change is advice only once the drill has run with it. Changes to different workloads share a trial, because each
// trial costs as much as the drill. If a trial does harm, its changes are tried again in smaller groups.
import type { SessionFile } from '../../../protocol/index.ts';
import { distinct, groupBy, worstFirst } from './collections.ts';
import { lossIn, OUTAGE, severityOf, worstFailures } from './problems.ts';
import {
  type Advice,
  DRILL_LIMITS,
  type DrillPlan,
  type DrillReply,
  type DrillRequest,
  type DrillResults,
  type Failure,
  type FailureOutcome,
  type Finding,
  type Fix,
} from './types.ts';

/** Runs one step of a drill. Rejects if the simulation crashes. */
export type Ask = <R extends DrillRequest>(request: R) => Promise<Extract<DrillReply, { step: R['step'] }>>;

type Outcomes = readonly FailureOutcome[];
type Drilled = Omit<DrillResults, 'advice'>;

interface Candidate {
  readonly fix: Fix;
  readonly workloads: readonly string[];
  /** The findings that proposed it, and their failures. */
  readonly sources: readonly { readonly finding: Finding; readonly outcome: FailureOutcome }[];
}

const KINDS: readonly Failure['kind'][] = ['node', 'zone', 'drain'];
/** Each failure proposes its own spare nodes, but they mostly do the same. */
const MAX_NODE_CANDIDATES = 2;
/** A trial that ends before its failures still has to apply the changes. */
const EARLY_END_COST = 0.25;

const keyOf = ({ commands }: Fix): string => JSON.stringify(commands);

/** The advice that came of a finding's candidate, if any. */
export const adviceFor = (advice: readonly Advice[], { candidate, workload }: Finding): Advice | undefined =>
  candidate &&
  advice.find(({ fix, workloads }) =>
    candidate.kind === 'nodes' ? fix.kind === 'nodes' && workloads.includes(workload) : keyOf(fix) === keyOf(candidate),
  );

function candidatesOf(outcomes: Outcomes): Candidate[] {
  const all = worstFailures(outcomes).flatMap((outcome) =>
    outcome.findings.flatMap((finding) => (finding.candidate ? { finding, outcome } : [])),
  );
  return [...groupBy(all, ({ finding }) => keyOf(finding.candidate!)).values()].map((sources) => ({
    fix: sources[0]!.finding.candidate!,
    workloads: distinct(sources.map(({ finding }) => finding.workload)),
    sources,
  }));
}

/** A group has one change for each workload. Spare nodes and pods that follow other pods could rely on the others. */
function groupsOf(candidates: readonly Candidate[]): Candidate[][] {
  const nodes = worstFirst(
    candidates.filter(({ fix }) => fix.kind === 'nodes'),
    ({ fix }) => [fix.commands.length],
  );
  const others = candidates.filter((one) => !nodes.includes(one));
  const followers = others.filter(({ sources }) =>
    sources.some(({ finding }) => finding.obstacle?.kind === 'pod-affinity'),
  );
  const groups: Candidate[][] = [];
  const independent = others.filter((one) => !followers.includes(one));
  for (const own of groupBy(independent, ({ workloads }) => workloads[0]!).values())
    own.forEach((candidate, index) => (groups[index] ??= []).push(candidate));
  return [...groups, ...[...followers, ...nodes.slice(0, MAX_NODE_CANDIDATES)].map((one) => [one])];
}

/** Failures are compared by kind, because a change moves pods to other nodes. */
const worstOf = (outcomes: Outcomes, kind: Failure['kind'], measure: (outcome: FailureOutcome) => number): number =>
  Math.max(0, ...outcomes.filter((outcome) => outcome.kind === kind).map(measure));

const harmTo = (id: string) => (outcome: FailureOutcome) => severityOf(outcome.workloads[id]);

const pendingOf = (id: string) => (outcome: FailureOutcome) =>
  outcome.pending.find(({ workload, state }) => workload === id && state === 'unschedulable')?.count ?? 0;

const lossOf = (id: string) => (outcome: FailureOutcome) => Number(lossIn(outcome, id) !== undefined);

/** A pod without a controller comes back as a Deployment of the same name. */
const idAfter = ({ fix }: Candidate, id: string): string =>
  fix.kind === 'deployment' ? id.replace('/Pod/', '/Deployment/') : id;

function helps(candidate: Candidate, before: Outcomes, after: Outcomes): boolean {
  return candidate.sources.some(({ finding: { cause, object, workload }, outcome }) => {
    const { kind, target } = outcome;
    const id = idAfter(candidate, workload);
    if (cause === 'no-capacity')
      return after.some((one) => one.kind === kind && one.target === target && pendingOf(id)(one) === 0);
    if (cause === 'budget' && outcome.blocked)
      return !after.some(({ blocked, findings }) => blocked && findings.some((one) => one.object === object));
    return worstOf(after, kind, harmTo(id)) < Math.min(OUTAGE, worstOf(before, kind, harmTo(workload)));
  });
}

/** The workloads that some kind of failure harms more than before, or that newly lose data or have more Pending pods. */
function worseOff(group: readonly Candidate[], before: Drilled, after: Drilled): string[] {
  const oldIds = new Map(group.flatMap((one) => one.workloads.map((id) => [idAfter(one, id), id])));
  return Object.keys(after.plan.workloads).filter((id) =>
    KINDS.some((kind) =>
      [harmTo, pendingOf, lossOf].some(
        (measure) =>
          worstOf(after.outcomes, kind, measure(id)) > worstOf(before.outcomes, kind, measure(oldIds.get(id) ?? id)),
      ),
    ),
  );
}

/** The workloads that have more pods that aren't Ready than before, without any failure. */
const newlyNotReady = (before: DrillPlan, after: DrillPlan): string[] =>
  after.notReady
    .filter(({ workload, count }) => count > (before.notReady.find((one) => one.workload === workload)?.count ?? 0))
    .map(({ workload }) => workload);

/** A zone with one node takes that node's outcome. */
async function tryAll(ask: Ask, session: SessionFile, { failures, onlyNodes }: DrillPlan): Promise<FailureOutcome[]> {
  const needed = failures.filter(({ kind, target }) => kind !== 'zone' || !onlyNodes[target]);
  const replies = await Promise.all(needed.map((failure) => ask({ step: 'failure', session, failure, isTrial: true })));
  const outcomes = replies.map(({ outcome }) => outcome);
  const zones = Object.entries(onlyNodes).map(([zone, node]): FailureOutcome => {
    const same = outcomes.find(({ kind, target }) => kind === 'node' && target === node)!;
    return { ...same, kind: 'zone', target: zone };
  });
  return [...outcomes, ...zones];
}

function adviceOf(candidate: Candidate, before: Outcomes, after: Outcomes): Advice {
  const { fix, workloads } = candidate;
  const id = idAfter(candidate, workloads[0]!);
  const counts = after.flatMap((outcome) => outcome.workloads[id] ?? []);
  const replacesPods = /^ {2}template:/m.test(fix.after);
  const deletesData = replacesPods && before.some((outcome) => workloads.some((one) => lossIn(outcome, one)));
  return {
    workloads,
    fix,
    before: counts[0]?.before ?? 0,
    least: counts.length > 0 ? Math.min(...counts.map(({ least }) => least)) : 0,
    remaining: KINDS.filter((kind) => worstOf(after, kind, harmTo(id)) > 0),
    ...(deletesData && { deletesData }),
  };
}

/** Returns the advice, or else the workloads that the changes harmed. */
async function tryGroup(ask: Ask, base: SessionFile, before: Drilled, group: readonly Candidate[]) {
  const { session, errors } = await ask({
    step: 'fix',
    session: base,
    commands: group.flatMap(({ fix }) => fix.commands),
  });
  if (errors) return { harmed: [], cost: EARLY_END_COST };
  const { plan } = await ask({ step: 'plan', session });
  const notReady = newlyNotReady(before.plan, plan);
  if (notReady.length > 0) return { harmed: notReady, cost: EARLY_END_COST };
  const outcomes = await tryAll(ask, session, plan);
  const harmed = worseOff(group, before, { plan, outcomes });
  if (harmed.length > 0) return { harmed, cost: 1 };
  const helpful = group.filter((candidate) => helps(candidate, before.outcomes, outcomes));
  return { advice: helpful.map((candidate) => adviceOf(candidate, before.outcomes, outcomes)), cost: 1 };
}

/** Separates the changes whose own workloads were harmed from the others, or else halves the group. */
function split(group: readonly Candidate[], harmed: readonly string[]): Candidate[][] {
  if (group.length < 2) return [];
  const suspects = group.filter((one) => one.workloads.some((id) => harmed.includes(idAfter(one, id))));
  const isTelling = suspects.length > 0 && suspects.length < group.length;
  const second = isTelling ? suspects : group.slice(Math.ceil(group.length / 2));
  return [group.filter((one) => !second.includes(one)), second];
}

/**
 * Runs the drill with the findings' candidates, and returns those that help, make no failure worse for any workload and
 * leave no more pods Pending. It asks nothing if there is no candidate.
 */
export async function tryAdvice(ask: Ask, session: SessionFile, before: Drilled): Promise<Advice[]> {
  const advice: Advice[] = [];
  const groups = groupsOf(candidatesOf(before.outcomes));
  let spent = 0;
  // The loop also visits the groups that it appends.
  for (const group of groups) {
    if (spent >= DRILL_LIMITS.trials) break;
    if (group.every(({ sources }) => sources.every(({ finding }) => adviceFor(advice, finding)))) continue;
    // A crash counts against the changes.
    const trial = await tryGroup(ask, session, before, group).catch(() => ({ harmed: [], cost: 1 }));
    spent += trial.cost;
    if ('advice' in trial && trial.advice) advice.push(...trial.advice);
    else groups.push(...split(group, trial.harmed));
  }
  return advice;
}
