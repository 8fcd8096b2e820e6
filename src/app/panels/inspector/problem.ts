import type { ObjectRecord } from '../../../protocol/index.ts';
import { type ContainerSigns, warningsByObject, whyNotReady } from '../../../read-cluster/not-ready.ts';
import { conditionOf, eventUidOf, isReady, isTerminating, objectOf, objectsOf } from '../../../read-cluster/objects.ts';
import { podsOf } from '../../../read-cluster/workloads.ts';
import type { World } from '../../state/index.ts';

const joined = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(': ');

const hasCrashed = ({ status, waiting, exit }: ContainerSigns): boolean =>
  exit !== undefined && (waiting === 'CrashLoopBackOff' || !!status.state?.terminated?.exitCode);

function podProblem(world: World, pod: ObjectRecord): string | undefined {
  const { spec, status = {} } = pod.object;
  if (isReady(pod) || isTerminating(pod) || status.phase === 'Succeeded') return undefined;
  const events = objectsOf(world, 'events').map(objectOf);
  const warnings = warningsByObject(events).get(eventUidOf(pod));
  const { containers, troubled, message } = whyNotReady({ spec, status }, { warnings });
  if (status.message || !troubled) return message ?? conditionOf(pod, 'PodScheduled')?.message;
  const crashed = containers.find(hasCrashed);
  if (crashed?.exit) return joined(crashed.status.name, `${crashed.exit.reason}, exitCode ${crashed.exit.exitCode}`);
  return message && troubled.status.state?.waiting?.message ? joined(troubled.status.name, message) : message;
}

/** What is wrong with a pod or a workload, in Kubernetes' own words. Undefined if it reports nothing. */
export function problemOf(world: World, record: ObjectRecord): string | undefined {
  if (record.resource === 'pods') return podProblem(world, record);
  if (!/^(deployments|replicasets|statefulsets|daemonsets)$/.test(record.resource)) return undefined;
  const pod = podsOf(world, record).find((one) => !isReady(one) && !isTerminating(one));
  const ofPod = pod && podProblem(world, pod);
  return conditionOf(record, 'ReplicaFailure')?.message ?? (ofPod && joined(pod.object.metadata.name, ofPod));
}
