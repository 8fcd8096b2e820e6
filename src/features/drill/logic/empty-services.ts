import { selectsLabels } from '../../../read-cluster/selectors.ts';
import type { KubeObject } from '../../../session/index.ts';
import type { ImportResult } from '../../import/logic/types.ts';
import { idOfName } from './imported.ts';
import { startTrial } from './attempt.ts';
import type { DrillPlan } from './types.ts';

const POD_NAME = 'statefulset.kubernetes.io/pod-name';

function selects(service: KubeObject, { metadata, spec }: KubeObject): boolean {
  const { labels } = (spec.jobTemplate?.spec ?? spec).template?.metadata ?? metadata;
  const pod = `${metadata.name}-${service.spec.selector[POD_NAME]?.split('-').at(-1)}`;
  return metadata.namespace === service.metadata.namespace && selectsLabels(service, { [POD_NAME]: pod, ...labels });
}

/** Returns the Services, as `namespace/name`, whose selectors match no pod and no workload that the drill skips. */
export function emptyServicesIn(
  { session, summary }: ImportResult,
  { services, notTested, workloads }: DrillPlan,
): string[] {
  // A Service may be for the pods of these objects, unless it's named after a workload that has no other Service.
  const absent = [
    ...notTested.flatMap(({ object, reason }) => (reason === 'custom' || reason === 'refused' ? object : [])),
    ...summary.limitations.flatMap(({ code, object }) =>
      code === 'not-running' && object.kind === 'Job' ? idOfName(object) : [],
    ),
  ];
  const unexposed = Object.keys(workloads).flatMap((id) => (workloads[id]!.length > 0 ? [] : id.replace(/\/\w+/, '')));
  const isCertain = (name: string): boolean =>
    !absent.some((id) => ['', name.split('/')[0]].includes(id.split('/')[0])) ||
    unexposed.some((one) => name.startsWith(one));
  const empty = Object.keys(services).filter((name) => services[name] === 0 && isCertain(name));
  if (empty.length === 0) return [];
  const { cluster } = startTrial(session);
  const keys = notTested.map(({ object }) => object.replace(/(.*?)\/(\w+)/, '$2s/$1').toLowerCase());
  const candidates = [...keys.flatMap((key) => cluster.object(key) ?? []), ...cluster.pods()];
  return empty.filter((name) => !candidates.some((one) => selects(cluster.object(`services/${name}`)!, one)));
}
