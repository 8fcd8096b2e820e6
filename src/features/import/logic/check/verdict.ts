// Decides whether a run passed. The page and `kubeglass check` show the same verdict.
import type { Cluster, Stream } from '../../../../diagnosis/cluster.ts';
import { failsPods } from '../../../../diagnosis/mistakes.ts';
import { keyOfName, type Mistake, objectsIn } from '../../../../diagnosis/model.ts';
import { targetsOf } from '../../../../diagnosis/routes.ts';
import { nameOf, present } from '../../../../diagnosis/sides.ts';
import { type Say, shortLabel } from '../../../../diagnosis/words.ts';
import { selectedBy, type Workload, workloadsIn } from '../../../../diagnosis/workloads.ts';
import { isOneOf } from '../../../../protocol/collections.ts';
import { isReady, isTrue } from '../../../../read-cluster/objects.ts';
import { controllerOf } from '../../../../read-cluster/owners.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import type { Doubt, ImportResult, Verdict } from '../types.ts';

const MAX_NAMES = 4;

/** Whether a workload is meant to have no pods now. */
const isIdle = ({ object: { kind, spec } }: Workload): boolean =>
  kind === 'CronJob' || spec.replicas === 0 || spec.parallelism === 0 || spec.suspend === true;

const isWorking = (pod: KubeObject): boolean => isReady(pod) || pod.status?.phase === 'Succeeded';
const hasWorked = ({ object, pods }: Workload): boolean => isTrue(object, 'Complete') || pods.some(isWorking);

function isStuck(workload: Workload, mistakes: readonly Mistake[]): boolean {
  const { object, pods } = workload;
  if (isIdle(workload) && !object.status?.lastScheduleTime) return false;
  // A DaemonSet may be for other nodes.
  if (!hasWorked(workload) && !isIdle(workload) && object.status?.desiredNumberScheduled !== 0) return true;
  // A Job or a rollout may have started a pod just now, so one that isn't Ready counts only with a finding.
  const failing = mistakes.filter(failsPods).flatMap(objectsIn).map(keyOfName);
  return failing.includes(keyOfName(nameOf(object))) && !(pods.length > 0 && pods.every(isWorking));
}

/** Whether users request a workload that is meant to have no pods. */
function isUnanswerable(cluster: Cluster, stream: Stream): boolean {
  const served = targetsOf(cluster, stream).flatMap(({ service }) => (service ? selectedBy(cluster, service) : []));
  return served.length > 0 && served.every(isIdle);
}

function doubtsIn(cluster: Cluster, { summary, mistakes = [], requests, readyPods }: ImportResult): Doubt[] {
  const workloads = workloadsIn(cluster);
  const custom = summary.limitations.filter(({ hasPods }) => hasPods).map(({ object }) => object);
  const replaced = mistakes.filter(({ rule, variant }) => rule === 'duplicate' && variant).flatMap(objectsIn);
  const stuck = workloads.filter((one) => isStuck(one, mistakes)).map(({ object }) => nameOf(object));
  // A Job's `ttlSecondsAfterFinished` may have deleted it, so the files say whether there was one.
  const jobs = summary.found.find(({ kind }) => kind === 'Job')?.count ?? 0;
  const hasJob = jobs > summary.limitations.filter(({ object }) => object.kind === 'Job').length;
  const hasRun = readyPods > 0 || hasJob || workloads.some((one) => isIdle(one) || hasWorked(one));
  const isSilent = requests?.succeeded === 0 && !cluster.source.streams!.every((one) => isUnanswerable(cluster, one));
  return present<Doubt>(
    !hasRun && custom.length + stuck.length === 0 && { reason: 'nothingRan', objects: [] },
    custom.length > 0 && { reason: 'notSimulated', objects: custom },
    replaced.length > 0 && { reason: 'replaced', objects: replaced },
    stuck.length > 0 && { reason: 'notReady', objects: stuck },
    isSilent && { reason: 'noResponse', objects: summary.app!.entrances.map(({ object }) => object) },
  );
}

/** A certain failure outranks a doubt. A suspected mistake alone doesn't keep a run from passing. */
export function verdictOf(cluster: Cluster, run: ImportResult): Verdict {
  if (run.mistakes!.some(({ assumes }) => !assumes)) return { result: 'failed', doubts: [] };
  const doubts = doubtsIn(cluster, run);
  const assumes = run.mistakes!.find(({ symptom }) => symptom)?.assumes;
  const unfinished = cluster
    .own('Job')
    .filter((job) => job.status?.active && !controllerOf(job))
    .map(nameOf);
  return { result: doubts.length > 0 ? 'couldNotTell' : 'passed', doubts, assumes, unfinished };
}

/**
 * Says why a run couldn't tell, in one sentence for each doubt, and then what the user can do. `say` reads the texts
 * under `result`. `nodeOptions` names the options that choose the nodes.
 */
export function doubtWords({ doubts, assumes }: Verdict, say: Say, nodeOptions: string): [string[], string] {
  const reasons = doubts.map(({ reason, objects }) => {
    const names = [...new Set(objects.map(shortLabel))];
    const listed = names.slice(0, MAX_NAMES).join(', ') + (names.length > MAX_NAMES ? ', …' : '');
    return say(`reason.${reason}`, { names: listed });
  });
  const [context, first] = [assumes?.replace('completeCall', 'complete') ?? 'none', doubts[0]?.reason];
  // Requests fail anyway if the pods behind them can't run.
  const key = isOneOf(first, 'nothingRan', 'notSimulated', 'replaced') ? first : 'fix';
  return [reasons, say(`advice.${key}`, { context, nodeOptions })];
}
