import type { ObjectRecord } from '../../../protocol/index.ts';
import { templateOf } from '../../../read-cluster/workloads.ts';
import type { World } from '../../state/index.ts';
import type { AttachmentKind, Context, Description } from './attachment.ts';
import { config } from './config.ts';
import { networkPolicy, podIp, service } from './network.ts';
import { probe } from './probe.ts';
import { disruptionBudget, gpu, nodeSelector, selector, toleration } from './scheduling.ts';
import { volume } from './volume.ts';

export { ownLabels, type Context, type Description, type PodMark } from './attachment.ts';
export { gpusOf } from './scheduling.ts';

/** In the order in which their lines are shown. */
const kinds: readonly AttachmentKind[] = [
  config,
  volume,
  probe,
  networkPolicy,
  disruptionBudget,
  gpu,
  toleration,
  nodeSelector,
  selector,
  service,
  podIp,
];

export interface Attachment extends Description {
  readonly key: string;
  readonly isField: boolean;
  readonly pods: readonly ObjectRecord[];
}

/** Everything that a workload's pods use. Without pods, its template tells. */
export function attachmentsOf(context: Omit<Context, 'sample'>): Attachment[] {
  const { world, workload, pods } = context;
  const template = templateOf(workload);
  return kinds.flatMap((kind) => {
    const users = new Map<string, ObjectRecord[]>(
      pods.length > 0 ? [] : kind.find(template, world).map((key) => [key, []]),
    );
    for (const pod of pods)
      for (const key of new Set(kind.find(pod.object, world))) users.set(key, [...(users.get(key) ?? []), pod]);
    return [...users].map(([key, using]) => ({
      ...kind.describe(key, { ...context, pods: using, sample: using[0]?.object ?? template }),
      key,
      isField: kind.isField === true,
      pods: using,
    }));
  });
}

/** Whether a pod uses an API object, such as a ConfigMap, or is selected by it. */
export const usesObject = (world: World, pod: ObjectRecord, key: string): boolean =>
  /^(configmaps|secrets|persistentvolumeclaims|networkpolicies|poddisruptionbudgets)\//.test(key) &&
  kinds.some((kind) => !kind.isField && kind.find(pod.object, world).includes(key));
