import type { ImportSummary } from '../../import/logic/types.ts';
import { adviceFor } from '../logic/advice.ts';
import { mapValues } from '../logic/collections.ts';
import { harmedIn, lossesIn } from '../logic/problems.ts';
import { commandOf, commandsOf, helpedBy } from '../logic/sentences.ts';
import { foldAdvice } from '../logic/similar-advice.ts';
import type { Advice, DrillResults, FailureOutcome, Finding } from '../logic/types.ts';
import type { Broken } from './broken.ts';

function findingJson(finding: Finding, all: readonly Advice[]): object {
  const { candidate, ...rest } = finding;
  const advice = adviceFor(all, finding);
  if (!advice) return rest;
  const { fix, before, least, remaining } = advice;
  const command = commandOf(fix) || undefined;
  return { ...rest, fix: { before: fix.before, after: fix.after, command, tested: { before, least, remaining } } };
}

/** Leaves out what only the page can use: virtual times and the commands of each run. */
function failureJson(outcome: FailureOutcome, advice: readonly Advice[]): object {
  const { workloads, services, findings, runs, startUs, atUs, kind, target, dataLoss = [], ...rest } = outcome;
  return {
    kind,
    target,
    dataLoss,
    outages: harmedIn(outcome, 'outage'),
    degraded: harmedIn(outcome, 'degraded'),
    workloads: mapValues(workloads, ({ before, least, after }) => ({ before, least, after })),
    services: mapValues(services, ({ run, atUs, ...counts }) => counts),
    ...rest,
    findings: findings.map((finding) => findingJson(finding, advice)),
  };
}

function fixJson(similar: readonly Advice[]): object {
  const [{ fix, remaining, deletesData }] = similar as [Advice];
  const command = commandsOf(similar) || undefined;
  return { kind: fix.kind, workloads: helpedBy(similar), command, remaining, deletesData };
}

export const jsonOf = (
  { plan, outcomes, advice }: DrillResults,
  summary: ImportSummary,
  broken: readonly Broken[] = [],
): object => ({
  dataLoss: lossesIn(outcomes).map(({ loss, kinds }) => ({ ...loss, kinds })),
  broken,
  fixes: foldAdvice(advice).map(fixJson),
  failures: outcomes.map((outcome) => failureJson(outcome, advice)),
  notReady: plan.notReady,
  notTested: plan.notTested,
  import: summary,
});
