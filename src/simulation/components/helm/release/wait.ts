import { type AnyCondition, findCondition } from '../../../apimachinery/conditions.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Process } from '../../../engine/index.ts';
import type { Helm } from '../command.ts';
import { fail } from '../error.ts';
import { idOf, liveObject, type Resource } from './resources.ts';

const POLL_US = 1_000_000;

/** Why an object isn't ready, in the words of Helm's errors. */
interface Progress {
  readonly status: 'InProgress' | 'Failed' | 'NotFound' | 'Terminating';
  readonly message: string;
}

/** Returns undefined once the object is as wanted. */
type Check = (object: KubeObject | undefined) => Progress | undefined;

const inProgress = (message: string): Progress => ({ status: 'InProgress', message });
const conditionOf = ({ status }: KubeObject, type: string): AnyCondition | undefined =>
  findCondition(status?.conditions, type);
const holds = (object: KubeObject, type: string): boolean => conditionOf(object, type)?.status === 'True';

/** For each workload, the fields of its status that must reach the desired number. */
const counts: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Deployment: { Replicas: 'replicas', Updated: 'updatedReplicas', Available: 'availableReplicas' },
  ReplicaSet: { Available: 'availableReplicas' },
  StatefulSet: { Replicas: 'replicas', Ready: 'readyReplicas', Updated: 'updatedReplicas' },
  DaemonSet: { Updated: 'updatedNumberScheduled', Available: 'numberAvailable' },
};

function workloadProgress(object: KubeObject): Progress | undefined {
  const { kind, spec, status = {}, metadata } = object;
  if (status.observedGeneration !== metadata.generation)
    return inProgress(`${kind} generation ${metadata.generation} isn't observed yet`);
  if (conditionOf(object, 'Progressing')?.reason === 'ProgressDeadlineExceeded')
    return { status: 'Failed', message: 'Progress deadline exceeded' };
  if (spec.updateStrategy?.type === 'OnDelete') return undefined;
  const desired = Number(spec.replicas ?? status.desiredNumberScheduled);
  for (const [label, field] of Object.entries(counts[kind])) {
    const wanted = desired - (label === 'Updated' ? Number(spec.updateStrategy?.rollingUpdate?.partition ?? 0) : 0);
    if ((status[field] ?? 0) < wanted) return inProgress(`${label}: ${status[field] ?? 0}/${wanted}`);
  }
  return status.replicas > desired ? inProgress(`Pending termination: ${status.replicas - desired}`) : undefined;
}

/** For hooks: a Job or a pod must have succeeded. */
export const completion: Check = (object) => {
  if (object?.kind === 'Job' && !holds(object, 'Complete'))
    return holds(object, 'Failed')
      ? {
          status: 'Failed',
          message: `Job Failed. failed: ${object.status.failed ?? 0}/${object.spec.completions ?? 1}`,
        }
      : inProgress('Job in progress');
  if (object?.kind !== 'Pod' || object.status?.phase === 'Succeeded') return undefined;
  return object.status?.phase === 'Failed'
    ? { status: 'Failed', message: `pod ${object.metadata.name} failed` }
    : inProgress('Pod in progress');
};

/** For `--wait`. A LoadBalancer Service needs no address. Source: the rules of kstatus in kubernetes-sigs/cli-utils. */
export const readiness =
  (includesJobs: boolean): Check =>
  (object) => {
    if (!object) return { status: 'NotFound', message: 'Resource not found' };
    if (object.apiVersion === 'apps/v1' && object.kind in counts) return workloadProgress(object);
    switch (object.kind) {
      case 'Job':
        return includesJobs ? completion(object) : undefined;
      case 'Pod':
        return holds(object, 'Ready') || /Succeeded|Failed/.test(object.status?.phase)
          ? undefined
          : inProgress('Pod is not Ready');
      case 'PersistentVolumeClaim':
        return object.status?.phase === 'Bound'
          ? undefined
          : inProgress(`PVC is not Bound. phase: ${object.status?.phase}`);
      case 'CustomResourceDefinition':
        return holds(object, 'Established') ? undefined : inProgress('Install in progress');
      default:
        return undefined;
    }
  };

export const deletion: Check = (object) =>
  object && { status: 'Terminating', message: 'Resource scheduled for deletion' };

/** Throws HelmError if an object fails, or after `--timeout`. Differs: Helm polls once a second instead of watching. */
export function* waitFor(helm: Helm, resources: readonly Resource[], check: Check): Process<void> {
  const endUs = helm.session.nowUs + helm.flags.durationUs('timeout');
  for (let pending = resources; ; yield POLL_US) {
    const found = new Map<Resource, Progress>();
    for (const resource of pending) {
      const progress = check(yield* liveObject(helm, resource));
      if (progress) found.set(resource, progress);
    }
    if (found.size === 0) return;
    pending = [...found.keys()];
    const lines = [...found].map(
      ([resource, { status, message }]) =>
        `resource ${idOf(resource)} not ready. status: ${status}, message: ${message}`,
    );
    if ([...found.values()].every(({ status }) => status === 'Failed')) fail(lines.join('\n'));
    if (helm.session.nowUs >= endUs) fail([...lines, 'context deadline exceeded'].join('\n'));
  }
}
