import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Status } from '../../../apimachinery/status.ts';
import { nodeOf } from '../rbac/node-authorizer.ts';
import { type AdmissionPlugin, type AdmissionRequest, type AdmissionWorld, forbidden } from './plugin.ts';

const MIRROR = 'kubernetes.io/config.mirror';

/**
 * Limits a kubelet to writing its own Node, its own Lease and the pods bound to its node. Source: kubernetes v1.32
 * plugin/pkg/admission/noderestriction/admission.go. Differs: a node registers with the labels from its topology.
 * kubeadm would add them after registration.
 */
export function nodeRestriction(world: AdmissionWorld): AdmissionPlugin {
  return {
    name: 'NodeRestriction',
    admit: (request) => {
      const node = nodeOf(request.user);
      if (node === undefined) return request.object;
      const problem = problemOf(request, node, world);
      return problem === undefined ? request.object : refuse(request, problem);
    },
  };
}

const refuse = (request: AdmissionRequest, problem: string): Status =>
  forbidden(request.group, request.resource, request.name || request.object?.metadata.name || '', problem);

function problemOf(request: AdmissionRequest, node: string, world: AdmissionWorld): string | undefined {
  const { group, resource } = request;
  if (group === '' && resource === 'pods') return podProblem(request, node, world);
  if (group === '' && resource === 'nodes') return nodeProblem(request, node);
  if (group === '' && resource === 'serviceaccounts') return undefined;
  if (group === 'coordination.k8s.io' && resource === 'leases') return leaseProblem(request, node);
  if (group === 'storage.k8s.io' && resource === 'csinodes' && nameOf(request) !== node)
    return `can only access CSINode with the same name as the requesting node`;
  return undefined;
}

const nameOf = ({ name, object }: AdmissionRequest): string => name || object?.metadata.name || '';

function podProblem(request: AdmissionRequest, node: string, world: AdmissionWorld): string | undefined {
  const { operation, subresource, namespace, name, object } = request;
  const bound = (): string | undefined =>
    ((request.old ?? world.lookup('', 'pods', namespace, name))?.spec as PodSpec | undefined)?.nodeName;
  if (subresource === 'status')
    return bound() === node
      ? undefined
      : `node "${node}" can only update pod status for pods with spec.nodeName set to itself`;
  if (subresource === 'eviction')
    return bound() === node ? undefined : `node "${node}" can only evict pods with spec.nodeName set to itself`;
  if (subresource !== '')
    return `unexpected pod subresource "${subresource}", only 'status' and 'eviction' are allowed`;
  if (operation === 'DELETE')
    return bound() === undefined || bound() === node
      ? undefined
      : `node "${node}" can only delete pods with spec.nodeName set to itself`;
  if (operation !== 'CREATE')
    return `unexpected operation "${operation}", node "${node}" can only create and delete mirror pods`;
  if (object?.metadata.annotations?.[MIRROR] === undefined)
    return `pod does not have "${MIRROR}" annotation, node "${node}" can only create mirror pods`;
  return object.spec?.nodeName === node
    ? undefined
    : `node "${node}" can only create pods with spec.nodeName set to itself`;
}

function nodeProblem(request: AdmissionRequest, node: string): string | undefined {
  const name = nameOf(request);
  if (name !== node) return `node "${node}" is not allowed to modify node "${name}"`;
  const { operation, object, old } = request;
  if (operation !== 'UPDATE' || object === undefined || old === undefined) return undefined;
  if (!deepEqual(object.spec?.taints ?? [], old.spec?.taints ?? []))
    return `node "${node}" is not allowed to modify taints`;
  const labels = forbiddenChanges(object, old);
  return labels.length === 0 ? undefined : `is not allowed to modify labels: ${labels.join(', ')}`;
}

const allowedLabels = new Set([
  'kubernetes.io/hostname',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
  'beta.kubernetes.io/instance-type',
  'node.kubernetes.io/instance-type',
  'beta.kubernetes.io/os',
  'kubernetes.io/os',
  'beta.kubernetes.io/arch',
  'kubernetes.io/arch',
]);
const allowedDomains = ['kubelet.kubernetes.io', 'node.kubernetes.io'];
const isIn = (domain: string, root: string): boolean => domain === root || domain.endsWith(`.${root}`);

/**
 * Returns the changed labels that Kubernetes reserves and a kubelet may not set. Source: the same file,
 * getForbiddenLabels.
 */
function forbiddenChanges(object: KubeObject, old: KubeObject): string[] {
  const [now, before] = [object.metadata.labels ?? {}, old.metadata.labels ?? {}];
  const changed = [...new Set([...Object.keys(now), ...Object.keys(before)])].filter((key) => now[key] !== before[key]);
  return changed
    .filter((key) => {
      const domain = key.includes('/') ? key.slice(0, key.indexOf('/')) : '';
      if (isIn(domain, 'node-restriction.kubernetes.io')) return true;
      if (!isIn(domain, 'kubernetes.io') && !isIn(domain, 'k8s.io')) return false;
      return !allowedLabels.has(key) && !allowedDomains.some((allowed) => isIn(domain, allowed));
    })
    .sort(compareStrings);
}

function leaseProblem(request: AdmissionRequest, node: string): string | undefined {
  if (request.namespace !== 'kube-node-lease')
    return 'can only access leases in the "kube-node-lease" system namespace';
  return nameOf(request) === node ? undefined : 'can only access node lease with the same name as the requesting node';
}
