import { podSigns } from '../../../diagnosis/signs/pods.ts';
import type { Moment } from '../../../diagnosis/signs/signs.ts';
import { refusedWorkloads } from '../../../diagnosis/signs/workloads.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import type { ContainerSigns } from '../../../read-cluster/not-ready.ts';
import { conditionOf, isReady, isTerminating, keyOf } from '../../../read-cluster/objects.ts';
import { podsOf } from '../../../read-cluster/workloads.ts';

const joined = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(': ');

const hasCrashed = ({ status, waiting, exit }: ContainerSigns): boolean =>
  exit !== undefined && (waiting === 'CrashLoopBackOff' || !!status.state?.terminated?.exitCode);

function podProblem(moment: Moment, pod: ObjectRecord): string | undefined {
  const signs = !isReady(pod) && !isTerminating(pod) && podSigns(moment, pod);
  if (!signs) return undefined;
  const { containers, troubled, message } = signs;
  if (pod.object.status?.message || !troubled) return message ?? conditionOf(pod, 'PodScheduled')?.message;
  const crashed = containers.find(hasCrashed);
  if (crashed?.exit) return joined(crashed.status.name, `${crashed.exit.reason}, exitCode ${crashed.exit.exitCode}`);
  return message && troubled.status.state?.waiting?.message ? joined(troubled.status.name, message) : message;
}

/** Kubernetes' own words from the evidence about a pod or a workload. The cause would give a lesson's task away. */
export function problemOf(moment: Moment, record: ObjectRecord): string | undefined {
  if (record.resource === 'pods') return podProblem(moment, record);
  if (!/^(deployments|replicasets|statefulsets|daemonsets)$/.test(record.resource)) return undefined;
  const pod = podsOf(moment.world, record).find((one) => !isReady(one) && !isTerminating(one));
  const ofPod = pod && podProblem(moment, pod);
  const refusal = refusedWorkloads(moment).find(({ key }) => key === keyOf(record))?.detail;
  return (
    refusal ?? conditionOf(record, 'ReplicaFailure')?.message ?? (ofPod && joined(pod.object.metadata.name, ofPod))
  );
}
