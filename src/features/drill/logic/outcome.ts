import { SECOND_US } from '../../../protocol/time.ts';
import type {
  DataLoss,
  Failure,
  FailureOutcome,
  PendingPods,
  Range,
  ServiceOutcome,
  WorkloadOutcome,
} from './types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { attempt, type Attempt, type Disruption, type Start, startTrial } from './attempt.ts';
import { mergeFindings } from './findings.ts';
import { deletionCommands, drainCommands, lastHeartbeats } from './orders.ts';
import { screenOrders } from './screening.ts';
import { groupBy, worstFirst } from './collections.ts';
import type { WorkloadHistory } from './working-pods.ts';

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

function rangeOf(numbers: readonly number[]): Range | undefined {
  const [least, most] = [Math.min(...numbers), Math.max(...numbers)];
  return least < most ? [least, most] : undefined;
}

function harmOf({ workloads, dataLoss, blocked, pending }: Attempt): number[] {
  const histories = [...workloads.values()];
  return [
    dataLoss.length,
    histories.filter(({ now }) => now === 0).length,
    histories.filter(({ least }) => least === 0).length,
    histories.filter(({ floor }) => floor).length,
    Number(blocked !== undefined),
    -sum(histories.map(({ now }) => now)),
    sum(pending.map(({ count }) => count)),
  ];
}

function serviceOutcome(attempts: readonly Attempt[], name: string): ServiceOutcome {
  const all = attempts.map(({ services }, run) => ({ ...services.get(name)!, run }));
  const { before, least, now, dead, withoutUs, leastListedUs, run } = worstFirst(all, (one) => [
    Number(one.now === 0),
    Number(one.least === 0),
    -one.now,
    -one.least,
  ])[0]!;
  const afterRange = rangeOf(all.map((one) => one.now));
  return {
    before,
    least,
    after: now,
    secondsWithout: Math.ceil(withoutUs / SECOND_US),
    ...(afterRange && { afterRange }),
    ...(dead > 0 && { deadEndpoints: dead }),
    run,
    atUs: least < now ? leastListedUs : attempts[run]!.endUs,
  };
}

function harmTo({ least, now, floor, isDegraded, outageUs, degradedUs }: WorkloadHistory) {
  if (least === 0)
    return { verdict: 'outage', seconds: Math.ceil(outageUs / SECOND_US), isLasting: now === 0 } as const;
  return (
    floor &&
    ({ verdict: 'degraded', seconds: Math.ceil(degradedUs / SECOND_US), isLasting: isDegraded, floor } as const)
  );
}

function workloadOutcome(attempts: readonly Attempt[], id: string): WorkloadOutcome {
  const all = attempts.map(({ workloads }, run) => ({ ...workloads.get(id)!, run }));
  const worst = worstFirst(all, ({ now, least, floor }) => [
    Number(now === 0),
    Number(least === 0),
    Number(floor !== undefined),
    -now,
    -least,
  ])[0]!;
  const { before, least, now, run, leastListedUs } = worst;
  const [afterRange, harm] = [rangeOf(all.map((one) => one.now)), harmTo(worst)];
  return {
    before,
    least,
    after: now,
    ...(afterRange && { afterRange }),
    ...(harm && { harm: { ...harm, run, atUs: leastListedUs ?? attempts[run]!.endUs } }),
  };
}

function pendingOf(attempts: readonly Attempt[]): PendingPods[] {
  const all = attempts.flatMap(({ pending }) => pending);
  return [...groupBy(all, ({ workload }) => workload).values()].map((same) => {
    const countRange = rangeOf([...same.map(({ count }) => count), ...(same.length < attempts.length ? [0] : [])]);
    return { ...worstFirst(same, ({ count }) => [count])[0]!, ...(countRange && { countRange }) };
  });
}

function dataLossOf(attempts: readonly Attempt[]): DataLoss[] {
  const all = attempts.flatMap(({ dataLoss }) => dataLoss);
  return [...groupBy(all, ({ workload }) => workload).values()].map(
    (same) => worstFirst(same, ({ pods }) => [pods])[0]!,
  );
}

/**
 * Runs a disruption from `start`. If pods compete for capacity, it also runs other eviction orders, each in a new replay
 * of the session.
 */
export function outcomeOf(
  session: SessionFile,
  start: Start,
  disruption: Disruption,
): Omit<FailureOutcome, keyof Failure> {
  const first = attempt(start, disruption);
  const { evictions, startUs } = first;
  const { kind, nodes } = disruption;
  const race = screenOrders({ ...first, cluster: start.cluster, nodes });
  const rest = (race?.orders ?? []).map((order) => {
    const commands =
      kind === 'drain'
        ? drainCommands(order, nodes[0]!, startUs)
        : [...disruption.commands, ...deletionCommands(order, evictions, startUs)];
    return attempt(startTrial(session), { kind, nodes, commands });
  });
  if (evictions.length > 0 && first.pending.some(({ reason }) => reason === 'evictions-paused')) {
    const commands = [...disruption.commands, ...lastHeartbeats(nodes, startUs)];
    rest.push(attempt(startTrial(session), { kind, nodes, commands }));
  }
  const attempts = worstFirst([first, ...rest], harmOf);
  const blocked = attempts.find((one) => one.blocked)?.blocked;
  const dataLoss = dataLossOf(attempts);
  return {
    workloads: Object.fromEntries([...first.workloads.keys()].map((id) => [id, workloadOutcome(attempts, id)])),
    services: Object.fromEntries([...first.services.keys()].map((name) => [name, serviceOutcome(attempts, name)])),
    pending: pendingOf(attempts),
    ...(dataLoss.length > 0 && { dataLoss }),
    ...(blocked && { blocked }),
    findings: mergeFindings(attempts.flatMap(({ findings }) => findings)),
    runs: attempts.map(({ commands }) => commands),
    ...((race ?? rest.length > 0) && { orders: Math.max(race?.compared ?? 0, attempts.length) }),
    startUs,
    atUs: attempts[0]!.endUs,
    ...(attempts.some(({ isSettled }) => !isSettled) && { capped: true }),
  };
}
