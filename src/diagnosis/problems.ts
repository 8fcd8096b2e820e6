// Turns signs into problems, and relates a problem to the mistakes and the other problems behind it.
import { groupBy, isOneOf, memoized } from '../protocol/collections.ts';
import type { ObjectRecord } from '../protocol/index.ts';
import type { CauseRule } from './causes.ts';
import { keysOf } from './cluster.ts';
import { failsPods, failsRequests } from './mistakes.ts';
import type { Mistake, ProblemSummary } from './model.ts';
import type { Signs } from './signs/signs.ts';
import { keyOf } from '../read-cluster/objects.ts';
import { nodeNameOf } from '../read-cluster/pods.ts';
import { extendedIn, parseSchedulerMessage } from '../read-cluster/scheduler-message.ts';

/** One cause, with everything that it affects in the same way. */
export interface Problem {
  readonly id: string;
  readonly symptom: Signs['symptom'];
  readonly cause: CauseRule;
  /** The signs of each affected object. `keys` are those objects' keys, and `signs` is the first one's. */
  readonly evidence: readonly Signs[];
  readonly keys: readonly string[];
  readonly signs: Signs;
  readonly isQuiet: boolean;
  /** The mistakes that trace the problem to fields, the likeliest first. */
  readonly mistakes: readonly Mistake[];
  /** The problem that this one is an effect of. */
  because?: Problem | undefined;
}

/** Whether the mistake's rule declares the symptom or the cause, and the mistake is where the signs are. */
function explains(mistake: Mistake, cause: CauseRule, { symptom, key, group, unreached }: Signs): boolean {
  const { symptoms = [], causes = [] } = mistake;
  if (!causes.includes(cause.id) && !(cause.isGeneral && isOneOf(symptom, ...symptoms))) return false;
  if (cause.isUnplaced) return failsRequests(mistake) || (failsPods(mistake) && causes.includes('dependency'));
  const keys = keysOf(mistake);
  if (!keys.includes(key) && !keys.includes(group)) return false;
  // A mistake in a Service also holds up the pods that wait for that Service.
  if (unreached && keys.includes(keyOf(unreached))) return true;
  return cause.id !== 'dependency' && (symptom === 'requests' || failsPods(mistake));
}

function problemOf(cause: CauseRule, evidence: readonly Signs[], all: readonly Mistake[]): Problem {
  const [[signs], keys] = [evidence, evidence.map(({ key }) => key)];
  const isQuiet = cause.isQuiet?.(signs as never) ?? false;
  const mistakes = all.filter((one) => explains(one, cause, signs));
  return { id: `${cause.id} ${signs.group}`, symptom: signs.symptom, cause, evidence, keys, signs, isQuiet, mistakes };
}

/** One problem for each cause and group. Signs that match no cause are left out. */
export function problemsOf<S extends Signs>(
  causes: readonly CauseRule<S>[],
  all: readonly S[],
  mistakes: readonly Mistake[] = [],
): Problem[] {
  const causeOf = memoized((signs: S) => causes.find(({ matches }) => matches(signs)));
  const groups = groupBy(all.filter(causeOf), (signs) => `${causeOf(signs)!.id} ${signs.group} ${signs.hasRecovered}`);
  return [...groups.values()].map((evidence) => problemOf(causeOf(evidence[0])!, evidence, mistakes));
}

/** The problems, each limited to the evidence that passes the test. */
export const problemsWhere = (problems: readonly Problem[], passes: (signs: Signs) => boolean): Problem[] =>
  problems
    .filter(({ evidence }) => evidence.some(passes))
    .map((one) => ({ ...one, ...problemOf(one.cause, one.evidence.filter(passes), one.mistakes) }));

export const rootOf = (problem: Problem): Problem => (problem.because ? rootOf(problem.because) : problem);

/** The problem of one of these nodes that can keep its pods from working. */
export const nodeProblemOf = (problems: readonly Problem[], nodes: readonly string[]): Problem | undefined =>
  problems.find(({ keys, cause }) => cause.id !== 'proxyDown' && nodes.some((node) => keys.includes(`nodes/${node}`)));

/** The current problem of one of these pods or workloads, or else that of their nodes. */
export const problemBehind = (problems: readonly Problem[], objects: readonly ObjectRecord[]): Problem | undefined =>
  problems.find(({ keys, signs }) => !signs.hasRecovered && objects.some((one) => keys.includes(keyOf(one)))) ??
  nodeProblemOf(problems, objects.map(nodeNameOf));

/** The plain data that the problem's words need. */
export function summaryOf({ cause, signs, keys }: Problem): ProblemSummary {
  const { values, detail, awaited, lastRun } = signs;
  const context = cause.variant?.(signs as never) || values['extent'];
  const obstacles = cause.view === 'capacity' ? signs.obstacles : undefined;
  const kinds = parseSchedulerMessage(detail).reasons.map(({ kind }) => kind);
  const affinity = (['antiAffinity', 'spread'] as const).find((kind) => kinds.includes(kind)) ?? 'affinity';
  const details = { affinity, extended: extendedIn(detail), service: awaited?.object.metadata.name };
  return {
    cause: cause.id,
    values: { ...values, ...details, context, count: keys.length },
    obstacles,
    log: lastRun?.logTail,
  };
}
