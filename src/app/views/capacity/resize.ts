import type { ObjectRecord, SimulationCommand } from '../../../protocol/index.ts';
import { GPU } from '../../../read-cluster/nodes.ts';
import { templateOwnerOf } from '../../../read-cluster/owners.ts';
import { namespaceFlag, store } from '../../state/index.ts';
import { firstRequest, resizedSpec } from './candidate.ts';
import {
  type Container,
  containerRequest,
  containersOf,
  hasPodLevelRequest,
  quantityText,
  type Resource,
} from './resources.ts';

type Kubectl = Extract<SimulationCommand, { readonly type: 'kubectl' }>;

/**
 * The command that gives a pod's replacement a new total request. A bare pod is created again.
 * Undefined for an owner whose template can't change, such as a Job.
 */
export function resizeCommand(pod: ObjectRecord, resource: Resource, total: number): Kubectl | undefined {
  const { name, namespace = '', labels } = pod.object.metadata;
  const owner = templateOwnerOf(store().world, pod);
  if (!owner) {
    const metadata = { name, namespace, labels };
    const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata, spec: resizedSpec(pod, resource, total) });
    return { type: 'kubectl', line: 'kubectl replace --force -f -', stdin };
  }
  const { kind, name: ownerName } = owner;
  if (!/^(Deployment|StatefulSet|DaemonSet)$/.test(kind)) return undefined;
  if (hasPodLevelRequest(pod, resource)) {
    const resources = withRequest(pod.object['spec'], resource, total);
    const patch = JSON.stringify({ spec: { template: { spec: { resources } } } });
    return {
      type: 'kubectl',
      line: `kubectl patch ${kind.toLowerCase()}/${ownerName}${namespaceFlag(namespace)} -p '${patch}'`,
    };
  }
  const amount = `${resource}=${quantityText(firstRequest(pod, resource, total), resource)}`;
  const container = containersOf(pod).length > 1 ? ` -c ${containersOf(pod)[0]!.name}` : '';
  const flags = `${container} --requests=${amount}${resource === GPU ? ` --limits=${amount}` : ''}`;
  const line = `kubectl set resources ${kind.toLowerCase()}/${ownerName}${flags}${namespaceFlag(namespace)}`;
  return { type: 'kubectl', line };
}

/** A patch of `resources`. The limit follows the request if they're equal now, or if it would be too low. */
function withRequest(holder: Pick<Container, 'resources'>, resource: Resource, request: number): object {
  const amount = { [resource]: quantityText(request, resource) };
  const limit = containerRequest({ resources: { requests: holder.resources?.limits ?? {} } }, resource);
  const follows = limit > 0 && (limit < request || limit === containerRequest(holder, resource));
  return { requests: amount, ...(follows && { limits: amount }) };
}

/** A kubelet that can resize pods reports their containers' resources. A BestEffort pod can't get a request. */
export const canResizeInPlace = ({ object: { status } }: ObjectRecord, resource: Resource): boolean =>
  resource !== GPU && status?.qosClass !== 'BestEffort' && status?.containerStatuses?.[0]?.resources !== undefined;

/** The command that gives a running pod a new total request without replacing it. */
export function inPlaceCommand(pod: ObjectRecord, resource: Resource, total: number): Kubectl {
  const { name, namespace = '' } = pod.object.metadata;
  const first = containersOf(pod)[0]!;
  const spec = hasPodLevelRequest(pod, resource)
    ? { resources: withRequest(pod.object['spec'], resource, total) }
    : {
        containers: [{ name: first.name, resources: withRequest(first, resource, firstRequest(pod, resource, total)) }],
      };
  const line = `kubectl patch pod ${name}${namespaceFlag(namespace)} --subresource resize -p '${JSON.stringify({ spec })}'`;
  return { type: 'kubectl', line };
}
