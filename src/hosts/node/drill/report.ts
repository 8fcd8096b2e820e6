import {
  type Cause,
  DRILL_LIMITS,
  type DrillPlan,
  type Failure,
  type FailureOutcome,
  type Finding,
  type PendingPods,
  type Range,
  type ServiceOutcome,
} from '../../../protocol/drill.ts';
import { groupBy } from '../../drill/workloads.ts';
import { listOf, objectText, plural, wrap } from './text.ts';

/** If more Services than this recover from a failure without an outage, they share one line. */
const MAX_RECOVERED = 6;
const NAME_COLUMNS = 58;

const FAILURES = { node: 'Power off node', zone: 'Power off zone', drain: 'Drain node' } as const;

const CAUSES: Readonly<Record<Cause, string>> = {
  'one-replica': 'has only one replica.',
  'one-node': 'has all of its replicas on one node.',
  'one-zone': 'runs in only one zone.',
  'no-capacity': "has pods that don't fit, because the remaining nodes have no spare capacity.",
  'zonal-volume': 'has a volume in a zone where no other node can run its pod.',
  budget: 'allows no eviction, even when all of its pods are healthy.',
  'no-controller': 'has no controller, so nothing replaces it.',
  operator: "needs an operator to replace its pod. Operators don't run here, so the real outage may be shorter.",
};

const CHANGES: Readonly<Partial<Record<Cause, string>>> = {
  'no-capacity': 'add capacity like this',
  'no-controller': "replace it with a Deployment that has the pod's spec",
};

const STATES: Readonly<Record<PendingPods['state'], string>> = {
  unschedulable: 'Pending',
  starting: 'not Ready',
  terminating: "stuck Terminating: a StatefulSet doesn't replace a pod until it's deleted.",
  'not-evicted': 'not evicted, because of a long toleration for unreachable nodes.',
};

const rangeText = (value: number, range: Range | undefined): string => range?.join(' to ') ?? String(value);

const isOutage = ({ before, least }: ServiceOutcome): boolean => before > 0 && least === 0;

function row(name: string, before: string, least: string, after: string, outage: string): string[] {
  const cells = `${before.padStart(6)}${least.padStart(7)}${after.padStart(9)}  ${outage}`.trimEnd();
  return name.length < NAME_COLUMNS ? [name.padEnd(NAME_COLUMNS) + cells] : [name, ' '.repeat(NAME_COLUMNS) + cells];
}

function serviceRow([name, service]: readonly [string, ServiceOutcome]): string[] {
  const { before, least, after, afterRange, secondsWithout } = service;
  const outage = !isOutage(service) ? '-' : after === 0 ? 'no recovery' : `${secondsWithout} s`;
  return row(`  ${name}`, String(before), String(least), rangeText(after, afterRange), outage);
}

function pendingLines({ workload, count, countRange, state, message }: PendingPods): string[] {
  const pods = `${rangeText(count, countRange)} ${count === 1 ? 'pod' : 'pods'}`;
  // The scheduler's remarks about preemption would triple the length.
  const reason = message.replace(/ preemption: .*/, '');
  return wrap(`! ${objectText(workload)}: ${pods} ${STATES[state]}${reason && `: ${reason}`}`, 2);
}

function pausedLines(paused: readonly PendingPods[]): string[] {
  const count = paused.reduce((sum, pods) => sum + pods.count, 0);
  return wrap(
    `! ${plural(count, 'pod')} not evicted: Kubernetes pauses evictions when most but not all nodes of a zone are ` +
      'NotReady, or all nodes of the cluster. Control-plane nodes count, and the drill keeps them up.',
    2,
  );
}

function blockedLines({ pods, budgets }: NonNullable<FailureOutcome['blocked']>): string[] {
  const reason = budgets.length > 0 ? `PodDisruptionBudget ${listOf(budgets)} keeps` : 'it still waits for';
  return wrap(`! The drain never finishes: ${reason} ${listOf(pods, 3)}.`, 2);
}

function failureLines({ kind, target, services, pending, blocked, orders, capped }: FailureOutcome): string[] {
  const changed = Object.entries(services).filter(([, { before, least }]) => least < before);
  const recovered = changed.filter(([, one]) => !isOutage(one) && one.after >= one.before);
  const folded = recovered.length > MAX_RECOVERED ? recovered : [];
  const shown = changed.filter((entry) => !folded.includes(entry));
  shown.sort(([, a], [, b]) => Number(isOutage(b)) - Number(isOutage(a)));
  const paused = pending.filter(({ reason }) => reason === 'evictions-paused');
  const otherwise = Object.values(services).some(({ before }) => before > 0) ? 'no outage found' : 'no Service to test';
  const verdict = changed.some(([, one]) => isOutage(one)) ? 'OUTAGE' : otherwise;
  return [
    ...wrap(`${FAILURES[kind]} ${target}: ${verdict}${orders ? ` (${orders} orders compared)` : ''}`),
    ...shown.flatMap(serviceRow),
    ...(folded.length > 0 ? [`  ${folded.length} Services lose some of their endpoints and get them back.`] : []),
    ...(blocked ? blockedLines(blocked) : []),
    ...pending.filter((pods) => !paused.includes(pods)).flatMap(pendingLines),
    ...(paused.length > 0 ? pausedLines(paused) : []),
    ...(capped ? [`  ! The cluster was still changing after ${DRILL_LIMITS.capSeconds / 60} minutes.`] : []),
    '',
  ];
}

/** Marks the lines that only one side has. */
function diffLines(before: string, after: string): string[] {
  const [old, changed] = [before, after].map((text) => text.split('\n').slice(0, -1)) as [string[], string[]];
  const lines: string[] = [];
  let next = 0;
  for (const line of old) {
    const index = changed.indexOf(line, next);
    if (index < 0) lines.push(`- ${line}`);
    else lines.push(...changed.slice(next, index).map((added) => `+ ${added}`), `  ${line}`);
    next = Math.max(next, index + 1);
  }
  return [...lines, ...changed.slice(next).map((added) => `+ ${added}`)];
}

function changeLines({ before, after }: NonNullable<Finding['fix']>): string[] {
  const old = before.split(/^---\n/m);
  return after
    .split(/^---\n/m)
    .flatMap((text, index) => [...(index > 0 ? ['  ---'] : []), ...diffLines(old[index] ?? '', text)]);
}

function findingLines(outcomes: readonly FailureOutcome[]): string[] {
  const all = outcomes.flatMap((outcome) => outcome.findings.map((finding) => ({ ...finding, outcome })));
  const shown = new Map<string, number>();
  return [...groupBy(all, ({ cause, object }) => `${cause} ${object}`).values()].flatMap((same, index) => {
    const { cause, object, fix } = same[0]!;
    const failures = same.map(({ outcome: { kind, target } }: { outcome: Failure }) => `${kind} ${target}`);
    const lines = [
      ...wrap(`${index + 1}. ${objectText(object)} ${CAUSES[cause]}`, 0, 3),
      ...wrap(`Seen in: ${listOf(failures, 3)}`, 3),
    ];
    if (!fix) return [...lines, ''];
    if (shown.has(fix.after)) return [...lines, `   Suggested change: the same as for ${shown.get(fix.after)}.`, ''];
    shown.set(fix.after, index + 1);
    const title = CHANGES[cause] ?? 'edit these fields and keep the others';
    return [...lines, `   Suggested change: ${title}.`, ...changeLines(fix).map((line) => `     ${line}`), ''];
  });
}

function summaryOf(plan: DrillPlan, outcomes: readonly FailureOutcome[]): string {
  const out = outcomes.map(({ services }) => Object.keys(services).filter((name) => isOutage(services[name]!)));
  const count = out.filter((names) => names.length > 0).length;
  const blocked = outcomes.filter((outcome) => outcome.blocked).length;
  const drains = blocked > 0 ? ` ${plural(blocked, 'drain')} never ${blocked === 1 ? 'finishes' : 'finish'}.` : '';
  const failures = plural(outcomes.length, 'failure');
  if (!Object.values(plan.services).some((ready) => ready > 0))
    return `No Service has a ready endpoint, so the drill couldn't look for outages.${drains}`;
  if (count === 0) return `No outage found in ${failures}.${drains}`;
  return `${count} of ${failures} left a Service without a ready endpoint: ${listOf([...new Set(out.flat())])}.${drains}`;
}

const assumptions = (startupSeconds: number): string[] => [
  `Containers are stand-ins that pass their probes after ${plural(startupSeconds, 'second')}. One without a probe is ready at once. ` +
    "They don't depend on each other, so a " +
    "ready endpoint doesn't prove that the application works.",
  'The control plane stays up. No operator, webhook or cluster autoscaler reacts, HPAs get no metrics, and nobody deletes or replaces a node.',
  'Kubernetes v1.32 defaults apply: a node is NotReady after about 50 seconds, and its pods are evicted 5 minutes later unless ' +
    'their tolerations say otherwise. Until it is NotReady, some requests still go to its pods and fail.',
  'A drain is kubectl drain --ignore-daemonsets --delete-emptydir-data --force.',
  `Each failure runs alone until the cluster settles, for at most ${DRILL_LIMITS.capSeconds / 60} minutes.`,
  `Where pods compete for capacity, the scheduler tries up to ${DRILL_LIMITS.orders} eviction orders, and up to ` +
    `${DRILL_LIMITS.runs} that end differently run in full. A row shows the worst result or the range. Other orders may ` +
    'be worse.',
];

/** The table of ready endpoints, the findings, the assumptions and a summary, for 100 columns. */
export function reportLines(plan: DrillPlan, outcomes: readonly FailureOutcome[], startupSeconds: number): string[] {
  const empty = Object.keys(plan.services).filter((name) => plan.services[name] === 0);
  const already = [
    ...plan.notReady.flatMap(pendingLines),
    ...(empty.length > 0
      ? wrap(`! Services without a ready endpoint, which the drill can't test: ${listOf(empty)}`, 2)
      : []),
  ];
  const findings = findingLines(outcomes);
  return [
    ...(already.length > 0 ? ['Before any failure:', ...already] : []),
    '',
    'Ready endpoints of the Services that each failure affects: before it, at worst, and at the end.',
    '',
    ...row('FAILURE AND SERVICE', 'BEFORE', 'LEAST', 'AFTER', 'OUTAGE'),
    ...outcomes.flatMap(failureLines),
    ...(findings.length > 0 ? ['FINDINGS', ...findings] : []),
    'ASSUMPTIONS',
    ...assumptions(startupSeconds).flatMap((text) => wrap(`- ${text}`)),
    '',
    ...wrap(summaryOf(plan, outcomes), 0, 0),
  ];
}
