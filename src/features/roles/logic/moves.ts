// The writes that each component makes, with the same paths, bodies and user. Events aren't recorded.
import type { PodCondition } from 'kubernetes-types/core/v1.d.ts';
import type { ObjectRecord, SimulationCommand } from '../../../protocol/index.ts';
import { isReady } from '../../../read-cluster/objects.ts';
import { isActive, nodeNameOf } from '../../../read-cluster/pods.ts';
import { formatTime } from '../../../simulation/apimachinery/time.ts';
import {
  NOT_READY_TAINT,
  UNREACHABLE_TAINT,
  type NodeObject,
} from '../../../simulation/components/kube-controller-manager/node-conditions.ts';
import { silentConditions } from '../../../simulation/components/kube-controller-manager/nodelifecycle/health.ts';
import { podFromTemplate } from '../../../simulation/components/kube-controller-manager/pod-control.ts';
import { stayOf } from '../../../simulation/components/kube-controller-manager/tainteviction/toleration.ts';
import type { NodeInput, SetInput } from './inputs.ts';
import type { Role } from './roles.ts';

export interface Request {
  readonly method: 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly resource: 'pods' | 'nodes';
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
  readonly subresource?: string;
  readonly body?: object;
}

/** One action of a role. It has no requests if there is nothing to do. */
export interface Move {
  readonly role: Role;
  readonly requests: readonly Request[];
}

const USERS: Readonly<Record<Role, string>> = {
  scheduler: 'system:kube-scheduler',
  replicaset: 'system:serviceaccount:kube-system:replicaset-controller',
  node: 'system:serviceaccount:kube-system:node-controller',
};

const podAt = ({ object: { metadata } }: ObjectRecord) =>
  ({ resource: 'pods', namespace: metadata.namespace, name: metadata.name }) as const;

export function bind(pod: ObjectRecord, node: string): Move {
  const { namespace, name, uid } = pod.object.metadata;
  const body = {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { namespace, name, uid },
    target: { kind: 'Node', name: node },
  };
  return { role: 'scheduler', requests: [{ method: 'POST', ...podAt(pod), subresource: 'binding', body }] };
}

export function createPod({ record: { object } }: SetInput): Move {
  const body = podFromTemplate(object.spec.template, object);
  return {
    role: 'replicaset',
    requests: [{ method: 'POST', resource: 'pods', namespace: object.metadata.namespace, body }],
  };
}

/** Like the controller, it prefers a pod without a node, then one that isn't Ready, then the newest on the fullest node. */
export function deletePod({ pods }: SetInput): Move {
  const crowdOf = (pod: ObjectRecord): number => pods.filter((other) => nodeNameOf(other) === nodeNameOf(pod)).length;
  const pod =
    pods.findLast((one) => nodeNameOf(one) === '') ??
    pods.findLast((one) => !isReady(one)) ??
    pods.toSorted((a, b) => crowdOf(a) - crowdOf(b)).at(-1);
  return {
    role: 'replicaset',
    requests: pod ? [{ method: 'DELETE', ...podAt(pod) }] : [],
  };
}

const otherTaints = ({ taints }: NodeInput) =>
  taints.filter(({ key }) => key !== UNREACHABLE_TAINT && key !== NOT_READY_TAINT);

const setTaints = ({ name }: NodeInput, taints: readonly object[]): Request => ({
  method: 'PATCH',
  resource: 'nodes',
  name,
  body: { spec: { taints: taints.length > 0 ? taints : null } },
});

const withConditions = ({ object }: ObjectRecord, conditions: unknown) =>
  ({ method: 'PUT', subresource: 'status', body: { ...object, status: { ...object.status, conditions } } }) as const;

/** Sets the node's conditions to Unknown, marks its pods not ready, and taints it as unreachable. */
export function markNotReady(node: NodeInput, nowUs: number): Move {
  const { name, record, pods, taints } = node;
  const now = formatTime(nowUs);
  const requests: Request[] = [];
  const unknown = silentConditions(record.object as NodeObject, nowUs);
  if (unknown) requests.push({ resource: 'nodes', name, ...withConditions(record, unknown) });
  for (const pod of pods.filter(isReady)) {
    const conditions = (pod.object.status.conditions as PodCondition[]).map((one) =>
      one.type === 'Ready' ? { ...one, status: 'False', lastTransitionTime: now } : one,
    );
    requests.push({ ...podAt(pod), ...withConditions(pod, conditions) });
  }
  const added = ['NoSchedule', 'NoExecute'].map((effect) => ({ key: UNREACHABLE_TAINT, effect, timeAdded: now }));
  if (!taints.some(({ key }) => key === UNREACHABLE_TAINT))
    requests.push(setTaints(node, [...otherTaints(node), ...added]));
  return { role: 'node', requests };
}

/** A kubelet reports its node Ready again by itself, but leaves the controller's taints. */
export function removeTaints(node: NodeInput): Move {
  const isDue = isReady(node.record) && otherTaints(node).length < node.taints.length;
  return { role: 'node', requests: isDue ? [setTaints(node, otherTaints(node))] : [] };
}

/**
 * Deletes the node's pods, except those that tolerate an unreachable node forever, as a DaemonSet's do. The controller
 * patches the condition in. This uses PUT, because `kubectl patch` first reads the status, which its user may not.
 */
export function evictPods({ pods }: NodeInput, nowUs: number): Move {
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
    lastTransitionTime: formatTime(nowUs),
  };
  const taints = [{ key: UNREACHABLE_TAINT, effect: 'NoExecute' }];
  const requests = pods
    .filter((pod) => isActive(pod) && stayOf(taints, pod.object.spec.tolerations ?? []).kind !== 'forever')
    .flatMap((pod): Request[] => [
      { ...podAt(pod), ...withConditions(pod, [...(pod.object.status?.conditions ?? []), condition]) },
      { method: 'DELETE', ...podAt(pod) },
    ]);
  return { role: 'node', requests };
}

/** The path below the namespace. */
export const pathOf = ({ resource, name, subresource }: Request): string =>
  `/${[resource, name, subresource].filter(Boolean).join('/')}`;

const RAW_VERBS = { POST: 'create', PUT: 'replace', DELETE: 'delete' };

function lineOf(request: Request, user: string): string {
  const { method, resource, namespace, name, body } = request;
  const json = body && `'${JSON.stringify(body).replaceAll("'", '\\u0027')}'`;
  const path = `/api/v1${namespace ? `/namespaces/${namespace}` : ''}${pathOf(request)}`;
  const words =
    method === 'PATCH'
      ? ['patch', resource, name, `--as=${user}`, `-p ${json}`]
      : [RAW_VERBS[method], `--raw ${path}`, `--as=${user}`, json && `-f - <<< ${json}`];
  return ['kubectl', ...words].filter(Boolean).join(' ');
}

/** One command, and so one undo step, that sends a move's requests in order from a terminal that the page doesn't show. */
export const commandOf = ({ role, requests }: Move): SimulationCommand => ({
  type: 'terminal',
  terminal: 'role',
  input: `${requests.map((request) => lineOf(request, USERS[role])).join(' && ')}\n`,
});
