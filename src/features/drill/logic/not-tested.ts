import { controllerOf, type HeadlessCluster, isPodActive, type KubeObject } from '../../../session/index.ts';
import { distinct } from './collections.ts';
import type { Untested } from './types.ts';
import { idOf, isImportAddOn, workloadOf } from './workloads.ts';

const RESOURCES = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'replicasets',
  'replicationcontrollers',
  'cronjobs',
  'jobs',
];

function reasonFor({ kind, spec, status }: KubeObject): Untested['reason'] {
  if (kind.endsWith('Job') || (kind === 'Pod' && spec.restartPolicy !== 'Always')) return 'job';
  return (kind === 'DaemonSet' ? status?.desiredNumberScheduled : spec.replicas) === 0 ? 'scaled-to-zero' : 'not-ready';
}

/** The cluster's workloads that aren't among the `tested` ones, and those that only an operator would repair. */
export function notTestedIn(cluster: HeadlessCluster, tested: ReadonlySet<string>): Untested[] {
  const pods = cluster.pods().filter(isPodActive);
  const isTopLevel = (object: KubeObject): boolean =>
    object.kind === 'Pod'
      ? !controllerOf(object)
      : !['Deployment', 'CronJob'].includes(controllerOf(object)?.kind ?? '');
  const objects = [...RESOURCES.flatMap((resource) => cluster.objects(resource)), ...pods].filter(isTopLevel);
  const operated = pods.map((pod) => workloadOf(cluster, pod)).filter(({ isCustom }) => isCustom);
  return [
    ...objects.flatMap((object) =>
      tested.has(idOf(object)) || isImportAddOn(cluster, idOf(object))
        ? []
        : { object: idOf(object), reason: reasonFor(object) },
    ),
    ...distinct(operated.map(({ id }) => id)).map((object): Untested => ({ object, reason: 'recovery' })),
  ];
}
