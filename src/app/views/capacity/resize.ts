import type { ObjectRecord, SimulationCommand } from '../../../protocol/index.ts';
import { ownersOf } from '../../stage/pod-view.ts';
import { namespaceFlag } from '../../state/index.ts';
import { firstRequest, resizedSpec } from './candidate.ts';
import { containersOf, GPU, quantityText, type Resource } from './resources.ts';

type Kubectl = Extract<SimulationCommand, { readonly type: 'kubectl' }>;

/**
 * The command that gives a pod's replacement a new total request. A pod's own requests can't change, so a bare pod is
 * created again. Undefined for an owner whose template can't change, such as a Job.
 */
export function resizeCommand(pod: ObjectRecord, resource: Resource, total: number): Kubectl | undefined {
  const { name, namespace = '', labels } = pod.object.metadata;
  const owner = ownersOf(pod)?.root.split('/');
  if (!owner) {
    const metadata = { name, namespace, labels };
    const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata, spec: resizedSpec(pod, resource, total) });
    return { type: 'kubectl', line: 'kubectl replace --force -f -', stdin };
  }
  const [, kind = '', ownerName] = owner;
  if (!/^(Deployment|StatefulSet|DaemonSet)$/.test(kind)) return undefined;
  const amount = `${resource}=${quantityText(firstRequest(pod, resource, total), resource)}`;
  const container = containersOf(pod).length > 1 ? ` -c ${containersOf(pod)[0]!.name}` : '';
  const flags = `${container} --requests=${amount}${resource === GPU ? ` --limits=${amount}` : ''}`;
  const line = `kubectl set resources ${kind.toLowerCase()}/${ownerName}${flags}${namespaceFlag(namespace)}`;
  return { type: 'kubectl', line };
}
