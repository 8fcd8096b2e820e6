import type { Failure, FailureOutcome, PendingPods, Range, ServiceOutcome } from './types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { attempt, type Attempt, type Disruption, type Start, startTrial } from './attempt.ts';
import { mergeFindings } from './findings.ts';
import { deletionCommands, drainCommands, lastHeartbeats } from './orders.ts';
import { screenOrders } from './screening.ts';
import { SECOND_US } from '../../../session/index.ts';
import { groupBy } from './workloads.ts';

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

function rangeOf(numbers: readonly number[]): Range | undefined {
  const [least, most] = [Math.min(...numbers), Math.max(...numbers)];
  return least < most ? [least, most] : undefined;
}

/** Sorts by the first score, then by the next, highest first. Equal items keep their order. */
function worstFirst<T>(items: readonly T[], scoresOf: (item: T) => readonly number[]): T[] {
  return items.toSorted((a, b) => {
    const scores = scoresOf(a);
    return (
      scoresOf(b)
        .map((score, index) => score - scores[index]!)
        .find((difference) => difference !== 0) ?? 0
    );
  });
}

function harmOf({ services, blocked, pending }: Attempt): number[] {
  const histories = [...services.values()];
  return [
    histories.filter(({ now }) => now === 0).length,
    histories.filter(({ least }) => least === 0).length,
    Number(blocked !== undefined),
    -sum(histories.map(({ now }) => now)),
    sum(pending.map(({ count }) => count)),
  ];
}

function serviceOutcome(attempts: readonly Attempt[], name: string): ServiceOutcome {
  const all = attempts.map(({ services }, run) => ({ ...services.get(name)!, run }));
  const { before, least, now, withoutUs, leastListedUs, run } = worstFirst(all, (one) => [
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
    run,
    atUs: least < now ? leastListedUs : attempts[run]!.endUs,
  };
}

function pendingOf(attempts: readonly Attempt[]): PendingPods[] {
  const all = attempts.flatMap(({ pending }) => pending);
  return [...groupBy(all, ({ workload }) => workload).values()].map((same) => {
    const countRange = rangeOf([...same.map(({ count }) => count), ...(same.length < attempts.length ? [0] : [])]);
    return { ...worstFirst(same, ({ count }) => [count])[0]!, ...(countRange && { countRange }) };
  });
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
  return {
    services: Object.fromEntries([...first.services.keys()].map((name) => [name, serviceOutcome(attempts, name)])),
    pending: pendingOf(attempts),
    ...(blocked && { blocked }),
    findings: mergeFindings(attempts.flatMap(({ findings }) => findings)),
    runs: attempts.map(({ commands }) => commands),
    ...((race ?? rest.length > 0) && { orders: Math.max(race?.compared ?? 0, attempts.length) }),
    startUs,
    atUs: attempts[0]!.endUs,
    ...(attempts.some(({ isSettled }) => !isSettled) && { capped: true }),
  };
}
