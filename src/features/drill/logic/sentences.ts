// The page, the terminal and Markdown all describe a drill with these functions.
import { IMPLIED_VERSION, type SessionFile } from '../../../protocol/index.ts';
import { parseSchedulerMessage } from '../../../read-cluster/scheduler-message.ts';
import { DEFAULT_STARTUP_SECONDS } from '../../../protocol/behaviors/stand-in.ts';
import { distinct, groupBy } from './collections.ts';
import type { Say } from './english.ts';
import { deadEndpointsIn, type Loss, lossesIn, lossIn, type DrillProblem, workloadsWith } from './problems.ts';
import {
  type Advice,
  type DataLoss,
  DRILL_LIMITS,
  type DrillPlan,
  type DrillResults,
  type Failure,
  type FailureOutcome,
  type Finding,
  type Fix,
  type PendingPods,
  type SecondNode,
} from './types.ts';

const CAP_MINUTES = DRILL_LIMITS.capSeconds / 60;

/** How a report names a workload, given as `namespace/Kind/name`. */
export type Namer = (id: string) => string;

/** The explanations that a report has given so far, each with the workload that it was given for. */
export type Told = Map<string, string>;

const isNew = (told: Told | undefined, key: string, workload = ''): boolean =>
  !told || (!told.has(key) && Boolean(told.set(key, workload)));

/** `tickets/Deployment/api` becomes `Deployment tickets/api`. */
export const objectText: Namer = (id) => id.replace(/^([^/]*)\/([^/]*)\//, '$2 $1/').replace(' /', ' ');

export const someOf = (say: Say, names: readonly string[], most = 6): string =>
  names.length > most + 1
    ? say('andMore', { names: names.slice(0, most).join(', '), more: names.length - most })
    : names.join(', ');

/** A clause such as "node-1 loses power". A zone that is named "zone-a" needs no other "zone". */
export const failureText = (say: Say, { kind, target }: Failure): string =>
  say(`failure.${kind === 'zone' && target.startsWith('zone') ? 'node' : kind}`, { target });

/** A clause such as "a node fails or a zone fails". */
export function kindsText(say: Say, kinds: readonly Failure['kind'][]): string {
  const clauses = distinct(kinds).map((kind) => say(`kind.${kind}`));
  return [clauses.slice(0, -1).join(', '), clauses.at(-1)].filter(Boolean).join(say('advice.or'));
}

const timeText = (say: Say, seconds: number): string =>
  seconds < 100
    ? say('seconds', { count: Math.max(1, seconds) })
    : say('minutes', { minutes: Math.round(seconds / 60) });

/** Answers the drill's question. `totals` has the rest. */
export function headlineOf(
  say: Say,
  { plan, outcomes }: Omit<DrillResults, 'advice'>,
): { title: string; totals: string } {
  const total = Object.keys(plan.workloads).length;
  const [out, degraded] = [workloadsWith(outcomes, 'outage').length, workloadsWith(outcomes, 'degraded').length];
  const lost = lossesIn(outcomes).length;
  const counts = {
    tried: outcomes.length,
    outage: lost > 0 ? out : 0,
    degraded: out > 0 ? degraded : 0,
    onlyDegraded: lost > 0 && out === 0 ? degraded : 0,
    blocked: outcomes.filter(({ blocked }) => blocked).length,
    untested: plan.notTested.length,
  };
  const totals = Object.entries(counts)
    .flatMap(([key, count]) => (count > 0 ? say(`totals.${key as keyof typeof counts}`, { count }) : []))
    .join(' ');
  if (lost > 0) return { title: say('headline.dataLoss', { count: lost }), totals };
  if (out > 0) return { title: say(total === 1 ? 'headline.only' : 'headline.outage', { count: out, total }), totals };
  if (degraded > 0) return { title: say('headline.degraded', { count: degraded }), totals };
  return { title: say(total === 0 ? 'headline.untested' : 'headline.none'), totals };
}

/** Where the data was, and how many pods lost theirs. */
function lossText(say: Say, { image, storage, volume = '', path, pods, before, isGuess }: DataLoss): string {
  const place = say(`loss.${isGuess ? 'guess' : storage}`, { image, volume, path });
  return pods < before ? `${place} ${say('loss.some', { pods, before })}` : place;
}

/** When a workload loses data, and why. */
export const lossSummary = (say: Say, { loss, kinds }: Loss): string =>
  `${say('loss.when', { kinds: kindsText(say, kinds) })} ${lossText(say, loss)}`;

const isArtifact = ({ isAssumed, result }: SecondNode): boolean => isAssumed && result === 'replaced';

/** What the failure does to the workload: to its data first, and then to its pods. */
export function effectOf(say: Say, problem: DrillProblem): string {
  const { workload, outcome } = problem;
  const loss = lossIn(outcome, workload);
  const artifact = outcome.secondNode?.find((one) => one.workload === workload && isArtifact(one));
  return [
    loss && say(loss.pods < loss.before ? 'effect.someDataLost' : 'effect.dataLost'),
    podEffectOf(say, problem),
    artifact && say('effect.assumed', { zone: artifact.zone }),
  ]
    .filter(Boolean)
    .join(' ');
}

function podEffectOf(say: Say, { workload, outcome, finding }: DrillProblem): string {
  const counts = outcome.workloads[workload];
  if (!counts) return say('effect.pending');
  const { before, least, after, afterRange, harm } = counts;
  if (!harm) return finding?.cause === 'budget' ? say('effect.blocked') : say('effect.short', { before, after });
  const time = timeText(say, harm.seconds);
  if (harm.floor) {
    const end = harm.isLasting ? say('effect.lasts') : say('effect.recovers', { time });
    return `${say(`effect.${harm.floor.rule}`, { before, least, pods: harm.floor.pods })} ${end}`;
  }
  if (!harm.isLasting) return say('effect.outage', { time });
  if (finding?.cause === 'operator') return say('effect.operator');
  if (afterRange) return say('effect.mayBeDown');
  return outcome.capped ? say('effect.capped', { time }) : say(`effect.${lastingReason(outcome, workload)}`);
}

/** Why an outage doesn't end, which its main cause doesn't say. A missing node is blamed only if nothing else is. */
function lastingReason({ kind, findings, pending, secondNode }: FailureOutcome, id: string) {
  const stuck = pending.find(({ workload }) => workload === id);
  const isZonal = findings.some(({ cause, workload }) => cause === 'zonal-volume' && workload === id);
  const retried = secondNode?.find(({ workload }) => workload === id)?.result;
  if (stuck?.state === 'terminating') return isZonal && kind === 'zone' ? 'heldInZone' : 'held';
  if (stuck?.state === 'not-evicted') return 'notEvicted';
  if (isZonal && kind === 'zone') return 'zoneLost';
  if (retried === 'attached' || stuck?.message.includes('Volume is already')) return 'attached';
  return isZonal && retried !== 'pending' ? 'stranded' : 'down';
}

/** The tried changes for a problem's workload, and what else can be done if they don't solve it. */
export function remedyOf(
  say: Say,
  { workload, outcome, finding }: DrillProblem,
  all: readonly Advice[],
  told?: Told,
): { advice: Advice[]; options: string | undefined } {
  const causes = outcome.findings.filter((one) => one.workload === workload).map(({ cause }) => cause);
  const isRelevant = ({ kind }: Fix): boolean =>
    kind === 'nodes'
      ? causes.includes('no-capacity')
      : causes.some((cause) => cause !== 'no-capacity' && cause !== 'zonal-volume');
  const advice = all.filter(({ workloads, fix }) => workloads.includes(workload) && isRelevant(fix));
  const isSolved = advice.some(({ remaining }) => !remaining.includes(outcome.kind));
  const { kind, detail = '' } = finding?.obstacle ?? {};
  // Separate disks are the condition of the fix, so they're worth knowing about even if it works.
  if (!kind || (isSolved && kind !== 'own-disks')) return { advice, options: undefined };
  if (isNew(told, kind, workload)) return { advice, options: say(`obstacle.${kind}`, { detail }) };
  const first = told!.get(kind)!;
  return {
    advice,
    options: first === workload ? undefined : say('obstacle.same', { name: objectText(first), detail }),
  };
}

/** How the drill ended with the change, or with each of a group of similar ones. */
export function testedText(say: Say, similar: readonly Advice[]): string {
  const [{ fix, before, least, remaining, deletesData }] = similar as [Advice];
  if (fix.kind === 'nodes') return say('advice.fits');
  const kinds = kindsText(say, remaining);
  const tested = similar.every((one) => one.before === before && one.least === least)
    ? say('advice.tested', { least, before })
    : say('advice.testedEach', { least: Math.min(...similar.map((one) => one.least)) });
  return [
    kinds ? say('advice.partly', { kinds }) : tested,
    (fix.kind === 'replicas' || fix.kind === 'deployment') && say('advice.caveat'),
    deletesData && say('advice.deletesData'),
  ]
    .filter(Boolean)
    .join(' ');
}

/** The workloads that a group of similar changes helps. */
export const helpedBy = (similar: readonly Advice[]): string[] =>
  distinct(similar.flatMap(({ workloads }) => workloads));

/** The commands of a group of similar changes, one after the other. */
export const commandsOf = (similar: readonly Advice[]): string =>
  similar
    .map(({ fix }) => commandOf(fix))
    .filter(Boolean)
    .join('\n');

/** The shell commands that make a change in a real cluster. Empty for new nodes, which kubectl can't add. */
export const commandOf = ({ commands }: Fix): string =>
  commands
    .flatMap((command) => {
      if (command.type === 'kubectl') return command.line;
      return command.type === 'apply' ? `kubectl apply -f - <<'EOF'\n${command.manifest}EOF` : [];
    })
    .join('\n');

function documentDiff(before: string, after: string): string[] {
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

/** The changed YAML. Each line starts with `+ `, `- ` or two spaces. */
export function diffOf({ before, after }: Fix): string[] {
  const old = before.split(/^---\n/m);
  return after
    .split(/^---\n/m)
    .flatMap((text, index) => [...(index > 0 ? ['  ---'] : []), ...documentDiff(old[index] ?? '', text)]);
}

/** Drops the scheduler's remarks about preemption, and adds up the tainted nodes. */
function shorten(message: string): string {
  const { summary, nodeCount, reasons } = parseSchedulerMessage(message);
  const tainted = reasons.reduce((sum, { kind, count }) => sum + (kind === 'taint' ? count : 0), 0);
  const others = reasons.filter(({ kind }) => kind !== 'taint').map(({ count, text }) => `${count} ${text}, `);
  return tainted === 0 ? summary : `0/${nodeCount} nodes are available: ${others.join('')}${tainted} tainted.`;
}

/** Why pods aren't running. */
export function pendingText(say: Say, pods: PendingPods, nameOf: Namer, findings: readonly Finding[] = []): string {
  const { workload, count, countRange, state, message } = pods;
  // The scheduler reports only the first filter that rejects a node, which can hide the volume.
  const isStranded = findings.some(({ cause, object }) => cause === 'zonal-volume' && object === workload);
  return say(`notes.${state}`, {
    name: nameOf(workload),
    count: countRange?.[1] ?? count,
    amount: countRange?.join('–') ?? count,
    why: isStranded ? say('notes.volume') : shorten(message),
  });
}

function blockedText(say: Say, { pods, budgets, error }: NonNullable<FailureOutcome['blocked']>): string {
  if (error) return say('notes.gaveUp', { error });
  const values = { pods: someOf(say, pods, 3), budgets: someOf(say, budgets), minutes: CAP_MINUTES };
  return say(budgets.length > 0 ? 'notes.budget' : 'notes.blocked', values);
}

function secondNodeText(say: Say, tried: SecondNode, nameOf: Namer, told?: Told): string | false {
  const { workload, zone, result } = tried;
  const key = isArtifact(tried) && isNew(told, 'assumed') ? 'assumed' : result;
  return key !== 'pending' && say(`secondNode.${key}`, { name: nameOf(workload), zone });
}

/** What a failure leaves behind: lost data, a blocked drain, pods that don't run and endpoints that are dead. */
export function notesOf(say: Say, outcome: FailureOutcome, nameOf: Namer, told?: Told): string[] {
  const { blocked, pending, capped, findings, dataLoss = [], secondNode = [] } = outcome;
  const paused = pending.filter(({ reason }) => reason === 'evictions-paused');
  const terminating = pending.filter(({ state }) => state === 'terminating');
  const others = pending.filter((pods) => !paused.includes(pods) && !terminating.includes(pods));
  const dead = deadEndpointsIn(outcome);
  const isHeld =
    terminating.length > 0 ||
    pending.some(({ message }) => message.includes('Volume is already')) ||
    secondNode.some(({ result }) => result === 'attached');
  return [
    // A whole report explains each loss in a section of its own.
    ...dataLoss.map(
      (loss) => say('loss.has', { name: nameOf(loss.workload) }) + (told ? '' : ` ${lossText(say, loss)}`),
    ),
    blocked && blockedText(say, blocked),
    ...others.map((pods) => pendingText(say, pods, nameOf, findings)),
    ...secondNode.map((tried) => secondNodeText(say, tried, nameOf, told)),
    terminating.length > 0 &&
      say(isNew(told, 'terminating') ? 'notes.terminating' : 'notes.terminatingAgain', {
        name: someOf(
          say,
          terminating.map(({ workload }) => nameOf(workload)),
        ),
      }),
    paused.length > 0 && say('notes.paused', { total: paused.reduce((sum, { count }) => sum + count, 0) }),
    dead.length > 0 && say('notes.dead', { names: someOf(say, dead) }),
    isHeld && isNew(told, 'outOfService') && say('notes.outOfService'),
    capped && say('notes.capped', { minutes: CAP_MINUTES }),
  ].filter((note) => typeof note === 'string');
}

/** One sentence for each reason why something wasn't tested. */
export const untestedOf = (say: Say, { notTested }: DrillPlan): string[] =>
  [...groupBy(notTested, ({ reason }) => reason).values()].map((same) =>
    say(`untested.${same[0]!.reason}`, {
      names: someOf(
        say,
        same.map(({ object }) => objectText(object)),
        20,
      ),
    }),
  );

/** What the results depend on, and what the drill leaves out. */
export function assumptionsOf(say: Say, { commands, topology }: SessionFile): string[] {
  const seconds = commands.flatMap(({ command }) =>
    command.type === 'stand-in' && !command.off ? (command.startupSeconds ?? DEFAULT_STARTUP_SECONDS) : [],
  );
  const range = distinct([Math.min(...seconds), Math.max(...seconds)]).join('–');
  return [
    say('assume.terms'),
    ...(seconds.length > 0 ? [say('assume.standIns', { seconds: range })] : []),
    say('assume.pods'),
    say('assume.data'),
    say('assume.controlPlane'),
    say(Object.keys(topology.timings ?? {}).length > 0 ? 'assume.ownTimings' : 'assume.timings', {
      version: topology.kubernetesVersion ?? IMPLIED_VERSION,
    }),
    say('assume.runs', { minutes: CAP_MINUTES }),
    say('assume.orders', { orders: DRILL_LIMITS.orders, runs: DRILL_LIMITS.runs }),
  ];
}
