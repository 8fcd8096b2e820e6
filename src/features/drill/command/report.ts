import {
  DRILL_LIMITS,
  type DrillPlan,
  type FailureOutcome,
  type PendingPods,
  type Range,
  type ServiceOutcome,
} from '../logic/types.ts';
import type { NodeSpec } from '../../../protocol/index.ts';
import { findingLines } from './findings-text.ts';
import { listOf, objectText, plural, wrap } from './text.ts';

/** If more Services than this recover from a failure without an outage, they share one line. */
const MAX_RECOVERED = 6;
const NAME_COLUMNS = 58;
const CAP = `${DRILL_LIMITS.capSeconds / 60} minutes`;

const FAILURES = { node: 'Power off node', zone: 'Power off zone', drain: 'Drain node' } as const;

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

function serviceRow([name, service]: readonly [string, ServiceOutcome], isCapped: boolean): string[] {
  const { before, least, after, afterRange, secondsWithout } = service;
  const outage = !isOutage(service)
    ? '-'
    : after === 0
      ? isCapped
        ? `over ${CAP}`
        : 'no recovery'
      : `${secondsWithout} s`;
  return row(`  ${name}`, String(before), String(least), rangeText(after, afterRange), outage);
}

const TAINTED = /(\d+) node\(s\) had untolerated taint \{.*?\}(, |\.$)/g;

/** Drops the scheduler's remarks about preemption, and adds up the tainted nodes. */
function shorten(message: string): string {
  const text = message.replace(/ preemption: .*/, '');
  const counts = [...text.matchAll(TAINTED)].map(([, count]) => Number(count));
  if (counts.length < 2) return text;
  return `${text.replace(TAINTED, '').replace(/\.$/, ', ')}${counts.reduce((sum, count) => sum + count)} tainted.`;
}

function pendingLines({ workload, count, countRange, state, message }: PendingPods): string[] {
  const pods = `${rangeText(count, countRange)} ${count === 1 ? 'pod' : 'pods'}`;
  const reason = shorten(message);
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

function blockedLines({ pods, budgets, error }: NonNullable<FailureOutcome['blocked']>): string[] {
  if (error) return wrap(`! kubectl gives up: ${error}`, 2);
  if (budgets.length === 0) return wrap(`! After ${CAP}, the drain still waits for ${listOf(pods, 3)}.`, 2);
  return wrap(
    `! The drain never finishes: PodDisruptionBudget ${listOf(budgets)} blocks the eviction of ${listOf(pods, 3)}.`,
    2,
  );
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
    ...wrap(
      `${FAILURES[kind]} ${target}: ${blocked ? 'UNFINISHED, ' : ''}${verdict}${orders ? ` (${orders} eviction orders)` : ''}`,
    ),
    ...shown.flatMap((entry) => serviceRow(entry, capped === true)),
    ...(folded.length > 0 ? [`  ${folded.length} Services lose some of their endpoints and get them back.`] : []),
    ...(blocked ? blockedLines(blocked) : []),
    ...pending.filter((pods) => !paused.includes(pods)).flatMap(pendingLines),
    ...(paused.length > 0 ? pausedLines(paused) : []),
    ...(capped ? [`  ! The drill stopped after ${CAP}, before the cluster had settled.`] : []),
    '',
  ];
}

function summaryOf(plan: DrillPlan, outcomes: readonly FailureOutcome[]): string {
  const out = outcomes.map(({ services }) => Object.keys(services).filter((name) => isOutage(services[name]!)));
  const count = out.filter((names) => names.length > 0).length;
  const blocked = outcomes.filter((outcome) => outcome.blocked).length;
  const drains = blocked > 0 ? ` ${plural(blocked, 'drain')} didn't finish.` : '';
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
  'The API server, scheduler and controllers stay up, even if a control-plane node fails. No operator, webhook or cluster autoscaler reacts, HPAs get no metrics, and nobody deletes or replaces a node.',
  'Kubernetes v1.32 defaults apply: a node is NotReady after about 50 seconds, and its pods are evicted 5 minutes later unless ' +
    'their tolerations say otherwise. Until it is NotReady, some requests still go to its pods and fail.',
  'A drain is kubectl drain --ignore-daemonsets --delete-emptydir-data --force.',
  `Each failure runs alone until the cluster settles, for at most ${CAP}.`,
  `Where pods compete for capacity, the scheduler tries up to ${DRILL_LIMITS.orders} eviction orders, and up to ` +
    `${DRILL_LIMITS.runs} that end differently run in full. A row shows the worst result or the range. Other orders may ` +
    'be worse.',
];

/** The table of ready endpoints, the findings, the assumptions and a summary, for 100 columns. */
export function reportLines(
  plan: DrillPlan,
  outcomes: readonly FailureOutcome[],
  startupSeconds: number,
  nodes: readonly NodeSpec[],
): string[] {
  const empty = Object.keys(plan.services).filter((name) => plan.services[name] === 0);
  const already = [
    ...plan.notReady.flatMap(pendingLines),
    ...(empty.length > 0
      ? wrap(
          `! Services without a ready endpoint, which the drill can't test: ${listOf(empty)}. Their selectors match no Ready pod in their namespace.`,
          2,
        )
      : []),
  ];
  const findings = findingLines(outcomes);
  const summary = wrap(summaryOf(plan, outcomes), 0, 0);
  return [
    ...(already.length > 0 ? ['Before any failure:', ...already] : []),
    '',
    ...summary,
    '',
    'Ready endpoints of the Services that each failure affects: before it, at worst, and at the end.',
    '',
    ...row('FAILURE AND SERVICE', 'BEFORE', 'LEAST', 'AFTER', 'OUTAGE'),
    ...outcomes.flatMap((outcome) => {
      const [only, ...others] = outcome.kind === 'zone' ? nodes.filter(({ zone }) => zone === outcome.target) : [];
      if (!only || others.length > 0) return failureLines(outcome);
      return [...wrap(`${FAILURES.zone} ${outcome.target}: the same as its only node, ${only.name}`), ''];
    }),
    ...(findings.length > 0 ? ['FINDINGS', ...findings] : []),
    'ASSUMPTIONS',
    ...assumptions(startupSeconds).flatMap((text) => wrap(`- ${text}`)),
    '',
    ...summary,
  ];
}
