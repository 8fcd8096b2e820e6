// Presents a run's diagnosis as the findings of `kubeglass check`. What no field explains has the rule `unexplained`.
import { type Cluster, keyOfObject } from '../../../../diagnosis/cluster.ts';
import { connectionsIn, isFailed } from '../../../../diagnosis/connections.ts';
import { diagnose } from '../../../../diagnosis/index.ts';
import { mayFailRequests } from '../../../../diagnosis/mistakes.ts';
import { byEvidence, type Mistake, type Symptom } from '../../../../diagnosis/model.ts';
import { type Problem, problemsWhere, rootOf, summaryOf } from '../../../../diagnosis/problems.ts';
import { routesOf } from '../../../../diagnosis/routes.ts';
import { nodeAssumption } from '../../../../diagnosis/rules/placement.ts';
import { at, nameOf, present } from '../../../../diagnosis/sides.ts';
import { imageProblemsAt } from '../../../../diagnosis/signs/images.ts';
import type { Signs } from '../../../../diagnosis/signs/signs.ts';
import { shortLabel } from '../../../../diagnosis/words.ts';
import { lacksFiles, selectedBy, type Workload, workloadsIn } from '../../../../diagnosis/workloads.ts';
import { isFatalProbe } from '../../../../read-cluster/not-ready.ts';
import { isReady } from '../../../../read-cluster/objects.ts';
import { isInImitation } from '../app/unsupported.ts';
import { NOT_READY_GATE } from '../running.ts';
import type { AppOutcome } from '../types.ts';

type Limits = NonNullable<AppOutcome['limits']>;

/** The problems of a workload and of its current pods, if they fail the check. */
function failuresOf(cluster: Cluster, problems: readonly Problem[], { object, pods }: Workload): Problem[] {
  // A client that restarts until its server is up has recovered.
  const failing = pods.filter((pod) => !isReady(pod) || cluster.warningsOf(pod).some(isFatalProbe)).map(keyOfObject);
  const isOwn = ({ key, group }: Signs) =>
    key.startsWith('pods/') ? failing.includes(key) : group === keyOfObject(object);
  // A CronJob may have started a pod just now, and so may a Job whose earlier pods failed.
  const mayBeNew = object.kind === 'CronJob' || pods.some(({ status }) => status?.phase === 'Failed');
  const isStarting = ({ cause, isQuiet }: Problem) => mayBeNew && cause.id === 'notReady' && isQuiet;
  // One container of a pod may take longer than another.
  return problemsWhere(problems, isOwn).filter((one) => !isStarting(one) && one.cause.id !== 'unfinished');
}

/** An effect is only as certain as its root cause. */
function assumptionOf(cluster: Cluster, root: Problem, workload: Workload): Mistake['assumes'] {
  if (root.mistakes.length > 0) return root.mistakes[0].assumes;
  const isLimited = imageProblemsAt(cluster.source.run!, workload.pods.map(keyOfObject), { requestsFail: false }).some(
    ({ detail }) => detail,
  );
  if (isLimited || isInImitation(cluster, root) || lacksFiles(cluster, workload)) return 'limit';
  // An init container that is still running when the run ends may only be slow.
  if (
    root.cause.id === 'notReady' &&
    String(root.signs.values['status']).match(/^Init:\d/) &&
    root.symptom === 'notReady'
  )
    return 'endless';
  return root.symptom === 'pending' ? nodeAssumption(cluster) : undefined;
}

/** One finding for each workload with a problem that no mistake explains. An effect has its root cause as a second side. */
function* failingWorkloads(cluster: Cluster, problems: readonly Problem[]): Generator<Mistake> {
  for (const workload of workloadsIn(cluster)) {
    const own = failuresOf(cluster, problems, workload);
    const problem = own.find(
      ({ mistakes, because }) => mistakes.length === 0 && !own.some(({ id }) => id === because?.id),
    );
    if (!problem) continue;
    const [root, summary, { detail, lastRun }] = [rootOf(problem), summaryOf(problem), problem.signs];
    const culprit = workloadsIn(cluster).find(({ object }) => keyOfObject(object) === root.signs.group) ?? workload;
    const app = shortLabel(nameOf(workload.object));
    // A generated pod name means nothing once the run is over.
    const values = { ...summary.values, app, pod: workload.object.kind === 'Pod' ? app : undefined };
    const quoted = (problem.cause.quotes === 'log' && lastRun?.lastLogLine) || (detail ?? workload.trouble?.progress);
    const wasDumped = quoted?.includes(NOT_READY_GATE);
    yield {
      rule: 'unexplained',
      variant: wasDumped ? 'dumped' : undefined,
      symptom: (own.find(({ symptom }) => symptom === 'jobFailed') ?? problem).symptom as Symptom,
      problem: { ...summary, values },
      sides: [...new Set([workload, culprit])].map(({ object }) => ({ object: nameOf(object) })),
      detail: wasDumped ? undefined : quoted,
      assumes: assumptionOf(cluster, root, culprit),
    };
  }
}

/** A Job that waits for a server has failed calls, although it then completes. */
const hasSucceeded = ({ pods }: Workload): boolean => pods.some(({ status }) => status?.phase === 'Succeeded');

/** The first call or stream of requests that fails. Only the page can trace it further. */
function failingRequests(cluster: Cluster, limits: Limits): Omit<Mistake, 'rule'> | undefined {
  const connection = connectionsIn(cluster).find(
    ({ call, service, program }) => isFailed(call) && (service ?? call!.isDeclared) && !hasSucceeded(program.workload),
  );
  if (connection) {
    const { call, host, program } = connection;
    const sides = [{ object: nameOf(program.workload.object) }];
    const detail = present<string | number>(call!.outcome, call!.status).join(' ');
    return {
      variant: 'call',
      values: { host },
      symptom: 'call',
      sides,
      detail,
      assumes: program.isReal ? undefined : 'call',
    };
  }
  const stream = cluster.source.streams?.find(({ fails }) => fails);
  if (!stream) return undefined;
  const [[route], [namespace, name]] = [routesOf(cluster, stream), stream.service.split('/')];
  const object = route ? nameOf(route.object) : { kind: 'Service', namespace, name };
  const service = route ? route.service : cluster.get('Service', namespace, name);
  const [served] = service ? selectedBy(cluster, service) : [];
  const failure = { symptom: 'someRequests', sides: [{ object }] } as const;
  if (served?.object.spec.replicas === 0) {
    const sides = [at(served.object, 'spec.replicas'), { object }];
    return { ...failure, variant: 'zero', sides, assumes: 'intent', problem: { cause: 'scaledToZero', values: {} } };
  }
  const detail = `GET ${stream.host ?? ''}${stream.path ?? '/'}`;
  return { ...failure, detail, assumes: limits.length > 0 || !served ? 'limit' : 'url' };
}

/** The mistakes, each with the problem that it's behind, and whatever else fails. Effects come last. */
export function findingsIn(cluster: Cluster, limits: Limits = []): Mistake[] {
  const { problems, mistakes } = diagnose(cluster);
  const traced = mistakes.map((mistake) => {
    const problem = problems.find((one) => one.mistakes.includes(mistake));
    return { ...mistake, problem: problem && summaryOf(problem) };
  });
  const untraced = [...failingWorkloads(cluster, problems)];
  const roots: Mistake[] = [...traced, ...untraced.filter(({ sides }) => sides.length === 1)];
  const requests = !roots.some(mayFailRequests) && failingRequests(cluster, limits);
  if (requests) roots.push({ rule: 'unexplained', ...requests });
  return [...roots.sort(byEvidence), ...untraced.filter((one) => !roots.includes(one))];
}
