import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { Cluster, keyOfObject } from '../../../diagnosis/cluster.ts';
import { notesIn } from '../../../diagnosis/index.ts';
import { idOf } from '../../../diagnosis/model.ts';
import { troubledPods } from '../../../diagnosis/signs/pods.ts';
import { SETTLED_US } from '../../../protocol/sessions/fresh-session.ts';
import { whyNotReady } from '../../../read-cluster/not-ready.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { filesOf } from './check/file-mistakes.ts';
import { findingsIn } from './check/findings.ts';
import { verdictOf } from './check/verdict.ts';
import { IMPORT_LIMITS, type ImportProblem, type ImportRefusal, type ImportResult } from './types.ts';
import { type HeadlessCluster, isPodReady, type KubeObject, type PodObject, settle } from '../../../session/index.ts';
import { keyOf, nameOf } from '../../../simulation/cluster/commands/import-objects.ts';
import { outcomeOf, TrialCluster, waitForCrashes } from './app/outcome.ts';
import { withUsers } from './app/plan.ts';
import { unsupportedImages, withStandIns } from './app/unsupported.ts';
import { containersOf } from './objects.ts';
import type { ImportPlan } from './plan.ts';
import { NOT_READY_GATE } from './running.ts';
import { fieldIn } from './user-files/rejections.ts';

/** The trial ends after this much virtual time, even if pods still change. */
const MAX_SECONDS = 900;
/** How long nothing may change before the cluster counts as settled, depending on what it could still wait for. */
const QUIET_SECONDS = { ready: 2, pending: 10, autoscaler: 20, starting: 60, hook: 600 } as const;

/** Autoscalers and Jobs add pods as they run. The margin is for add-ons, and for a dump's CronJobs. */
const MAX_PODS = 1.1 * IMPORT_LIMITS.pods;
class TooManyPods extends Error {}

const WATCHED = [
  'pods',
  'replicasets',
  'deployments',
  'endpointslices',
  'poddisruptionbudgets',
  'persistentvolumeclaims',
];

/**
 * Runs a planned import until its pods have started or stopped changing. If a simulated image stops at something that
 * the real one can do, the import runs again with a stand-in for it. A run that grows beyond the limit on pods is
 * refused. Every lazy module must be loaded.
 */
export function tryImport(plan: ImportPlan): ImportResult | ImportRefusal {
  try {
    const { result, checked } = runTrial(plan);
    const unsupported = checked && plan.summary.app ? unsupportedImages(checked) : [];
    if (unsupported.length === 0) return result;
    const { result: second } = runTrial(withStandIns(plan, unsupported));
    // A stand-in for a database can't answer a simulated client, which would then be blamed.
    const known = new Set(result.mistakes!.map(idOf));
    return second.mistakes!.some((one) => one.rule === 'unexplained' && !known.has(idOf(one))) ? result : second;
  } catch (error) {
    if (error instanceof TooManyPods) return { code: 'too-large', limit: 'pods' };
    throw error;
  }
}

interface Trial {
  readonly result: ImportResult;
  /** The cluster at the end, if the trial looks for mistakes. */
  readonly checked?: Cluster;
}

function runTrial({ summary, session, startupSeconds, places, isChecked }: ImportPlan): Trial {
  const cluster = new TrialCluster(
    { ...session, commands: [], playheadUs: SETTLED_US },
    { observe: summary.app !== undefined && 'state' },
  );
  const addOns = new Set(summary.app ? cluster.pods().map(({ metadata }) => metadata.uid) : []);
  const commands = session.commands.filter(({ command }) => command.type !== 'traffic');
  const calls = commands.map(({ command }) => cluster.execute(command));
  while (calls.some(({ result }) => !result)) cluster.advance(SECOND_US);
  waitForPods(cluster, startupSeconds);
  cluster.advanceTo(session.commands[commands.length]?.atUs ?? session.playheadUs);
  const { result } = calls[session.commands.findIndex(({ command }) => command.type === 'import')]!;
  const refused = (JSON.parse(result!.stdout) as ImportProblem[]).map((problem) => ({
    ...problem,
    ...places.get(keyOf(problem.object!)),
    ...(summary.written && { field: fieldIn(problem.message) }),
  }));
  const app = summary.app && {
    ...summary.app,
    entrances: summary.app.entrances.filter(
      (one) => !refused.some(({ object }) => keyOf(object!) === keyOf(one.object)),
    ),
  };
  const tried = withUsers({ ...session, commands, playheadUs: cluster.nowUs }, app?.entrances);
  for (const { command } of tried.commands.slice(commands.length)) cluster.execute(command);
  cluster.advanceTo(tried.playheadUs);
  if (app) waitForCrashes(cluster);
  const pods = activePods(cluster).filter(({ metadata }) => !addOns.has(metadata.uid));
  const signs = app && troubledPods(cluster.source(true).run!);
  const notReady = pods
    .filter((pod) => !isPodReady(pod as PodObject))
    .map((pod) => {
      const { message, progress } = whyNotReady(pod as Pod);
      const reported = wasNotReady(pod as Pod) ? "It wasn't Ready in the dump." : (message ?? progress);
      // The log says why only if the container exited by itself, and not from a signal.
      const { exit, log } = signs?.get(keyOfObject(pod)) ?? {};
      return { pod: nameOf(pod), message: (exit?.reason === 'Error' && exit.exitCode < 128 && log) || reported };
    });
  const imported: ImportResult = {
    session: { ...tried, playheadUs: cluster.nowUs },
    summary: {
      ...summary,
      ...(app && { app }),
      problems: [...summary.problems, ...refused, ...failedCreations(cluster)],
    },
    readyPods: pods.length - notReady.length,
    notReady,
    ...(app && outcomeOf(cluster, pods)),
  };
  return isChecked ? withMistakes(imported, cluster) : { result: imported };
}

function withMistakes(result: ImportResult, trial: TrialCluster): Trial {
  const cluster = new Cluster({ ...trial.source(result.summary.app !== undefined), files: filesOf(result.summary) });
  const [mistakes, notes] = [findingsIn(cluster, result.limits), notesIn(cluster)];
  const finishedPods = cluster.own('Pod').filter(({ status }) => status?.phase === 'Succeeded').length;
  const summary = { ...result.summary, verdict: verdictOf(cluster, { ...result, mistakes }) };
  return { result: { ...result, summary, mistakes, notes, finishedPods }, checked: cluster };
}

const activePods = (cluster: HeadlessCluster): KubeObject[] =>
  cluster.objects('pods').filter(({ status }) => status?.phase !== 'Succeeded');

const wasNotReady = ({ spec }: Pod): boolean => spec?.readinessGates?.[0]?.conditionType === NOT_READY_GATE;

function waitForPods(cluster: HeadlessCluster, startupSeconds: number): void {
  let [version, changedUs] = [0, cluster.nowUs];
  settle(cluster, {
    stepUs: SECOND_US,
    limitUs: MAX_SECONDS * SECOND_US,
    quietUs: QUIET_SECONDS.ready * SECOND_US,
    lastChangeUs() {
      if (cluster.pods().length > MAX_PODS) throw new TooManyPods();
      const latest = WATCHED.flatMap((resource) => cluster.objects(resource)).reduce(
        (most, { metadata }) => Math.max(most, Number(metadata.resourceVersion)),
        0,
      );
      if (latest !== version) [version, changedUs] = [latest, cluster.nowUs];
      return changedUs;
    },
    isWaiting: (unchangedUs) => unchangedUs < patienceSeconds(cluster, startupSeconds) * SECOND_US,
  });
}

function patienceSeconds(cluster: HeadlessCluster, startupSeconds: number): number {
  const waiting = activePods(cluster).filter((pod) => !isPodReady(pod as PodObject) && !wasNotReady(pod as Pod));
  const starting = waiting.filter(({ spec, status }) => spec.nodeName && status?.phase !== 'Failed');
  const probes = starting
    .flatMap(({ spec }) => containersOf(spec))
    .flatMap((one) => [one.startupProbe, one.readinessProbe]);
  const delay = probes.reduce(
    (most, one) => Math.max(most, (one?.initialDelaySeconds ?? 0) + (one?.periodSeconds ?? 0)),
    0,
  );
  // The kubelet gives a postStart hook no time limit, and reports nothing while one runs.
  const hasHook = ({ spec, status }: KubeObject): boolean =>
    status?.phase === 'Pending' && containersOf(spec).some(({ lifecycle }) => lifecycle?.postStart);
  if (starting.some(hasHook)) return QUIET_SECONDS.hook;
  if (starting.length > 0) return QUIET_SECONDS.starting + startupSeconds + delay;
  const isBelowMinimum = ({ spec, status }: KubeObject): boolean => (status?.currentReplicas ?? 0) < spec.minReplicas;
  if (cluster.objects('horizontalpodautoscalers').some(isBelowMinimum)) return QUIET_SECONDS.autoscaler;
  return waiting.length > 0 ? QUIET_SECONDS.pending : QUIET_SECONDS.ready;
}

/** Pods that a quota or Pod Security admission refused don't exist, so only their controller's events show them. */
function failedCreations(cluster: HeadlessCluster): ImportProblem[] {
  const problems = new Map<string, ImportProblem>();
  for (const { reason, message, involvedObject } of cluster.objects('events')) {
    const { kind, namespace, name } = involvedObject;
    if (reason === 'FailedCreate') problems.set(keyOf(involvedObject), { object: { kind, namespace, name }, message });
  }
  return [...problems.values()];
}
