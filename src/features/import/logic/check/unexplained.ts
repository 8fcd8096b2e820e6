// The failures for which no rule has a cause. The page has the guide's diagnosis for these.
import type { Cluster } from '../../../../diagnosis/cluster.ts';
import { connectionsIn, isFailed } from '../../../../diagnosis/connections.ts';
import { isExplained } from '../../../../diagnosis/mistakes.ts';
import type { Mistake } from '../../../../diagnosis/model.ts';
import { routesOf } from '../../../../diagnosis/routes.ts';
import { at, nameOf, present } from '../../../../diagnosis/sides.ts';
import {
  selectedBy,
  lacksFiles,
  creatorsOf,
  refusalOf,
  type Workload,
  workloadsIn,
} from '../../../../diagnosis/workloads.ts';
import { conditionOf, isReady, isTrue } from '../../../../read-cluster/objects.ts';
import { containersOf } from '../objects.ts';
import type { AppOutcome } from '../types.ts';

type Failure = Omit<Mistake, 'rule'>;

function failureOf(cluster: Cluster, workload: Workload): Omit<Failure, 'sides'> | undefined {
  const { object, trouble } = workload;
  const failed = creatorsOf(cluster, object).find((one) => isTrue(one, 'Failed'));
  const exit = trouble?.troubled?.exit;
  const detail =
    trouble &&
    (trouble.log || (trouble.message ?? (exit ? `${exit.reason}, exit code ${exit.exitCode}` : trouble.progress)));
  if (failed)
    return {
      variant: 'jobFailed',
      symptom: 'jobFailed',
      detail: detail ?? conditionOf(failed, 'Failed')!.message,
    };
  const refusal = refusalOf(cluster, workload);
  if (refusal) return { variant: 'noPods', symptom: 'noPods', detail: refusal };
  if (!trouble || (object.kind === 'CronJob' && !exit && !trouble.message)) return undefined;
  const probe = cluster.warningsOf(trouble.pod).find(({ message }) => /^(Liveness|Startup)/.test(message));
  // A client that restarts until its server is up has recovered.
  if (isReady(trouble.pod)) return probe && { symptom: 'restarts', detail: probe.message };
  return {
    symptom: trouble.symptom,
    detail: detail?.replace(/ preemption:.*/, ''),
    assumes: trouble.isUnschedulable && cluster.source.files?.hasInventedNodes ? 'nodes' : undefined,
  };
}

function* failuresIn(cluster: Cluster, limits: NonNullable<AppOutcome['limits']>): Generator<Failure> {
  for (const workload of workloadsIn(cluster)) {
    const failure = failureOf(cluster, workload);
    const isLimit =
      lacksFiles(cluster, workload) ||
      containersOf(workload.spec).some(({ image }) => limits.some((one) => one.image === image));
    if (failure)
      yield { ...failure, sides: [{ object: nameOf(workload.object) }], ...(isLimit && { assumes: 'limit' }) };
  }
  for (const { call, service, host, program } of connectionsIn(cluster))
    if (isFailed(call) && (service ?? call!.isDeclared))
      yield {
        variant: 'call',
        values: { host },
        symptom: 'call',
        sides: [{ object: nameOf(program.workload.object) }],
        detail: present<string | number>(call!.outcome, call!.status).join(' '),
        assumes: program.isReal ? undefined : 'call',
      };
  for (const stream of cluster.source.streams?.filter(({ fails }) => fails) ?? []) {
    const [[route], [namespace, name]] = [routesOf(cluster, stream), stream.service.split('/')];
    const object = route ? nameOf(route.object) : { kind: 'Service', namespace, name };
    const service = route ? route.service : cluster.get('Service', namespace, name);
    const [served] = service ? selectedBy(cluster, service) : [];
    if (served?.object.spec.replicas === 0)
      yield {
        variant: 'zero',
        symptom: 'someRequests',
        sides: [at(served.object, 'spec.replicas'), { object }],
        assumes: 'intent',
      };
    else
      yield {
        variant: 'requests',
        symptom: 'someRequests',
        sides: [{ object }],
        detail: `GET ${stream.host ?? ''}${stream.path ?? '/'}`,
        assumes: limits.length > 0 || !served ? 'limit' : 'url',
      };
  }
}

/** Adds whatever else fails to the `known` mistakes. */
export function withUnexplained(
  known: readonly Mistake[],
  cluster: Cluster,
  limits: AppOutcome['limits'] = [],
): Mistake[] {
  const all = [...known];
  for (const failure of failuresIn(cluster, limits)) {
    const mistake: Mistake = { rule: 'unexplained', ...failure };
    if (!isExplained(mistake, all)) all.push(mistake);
  }
  return all;
}
