// Decides which API requests are trips, what they carry, and who acts on them next.
import type { EndpointSlice } from 'kubernetes-types/discovery/v1.d.ts';
import type { Cargo } from '../../../../protocol/index.ts';
import type { KubeObject, ObjectMeta } from '../../../apimachinery/meta.ts';
import type { ApiRequest } from '../../../apimachinery/request.ts';
import { conditionOf, isActive, isTrue, ownerOf } from '../actions/objects.ts';

/** A write, with the object that it changes as that is stored now. */
export interface Write {
  readonly request: ApiRequest;
  readonly stored: KubeObject | undefined;
  readonly isByUser: boolean;
}

interface Sent {
  readonly cargo: Cargo;
  readonly isByUser: boolean;
}

const VERBS = { create: 'create', update: 'change', patch: 'change', delete: 'delete' } as const;
/** The resources that a controller in the controller manager acts on at once. */
const CONTROLLED = /^(deployments|replicasets|statefulsets|daemonsets|jobs|cronjobs|services|nodes)\//;

export const isWrite = ({ verb, query }: ApiRequest): boolean => verb in VERBS && !query?.dryRun;

/** What the page needs to name and color a pod. */
const identityOf = ({ metadata }: KubeObject): ObjectMeta => {
  const { namespace, name, generateName, labels, ownerReferences } = metadata;
  return { namespace, name, generateName, labels, ownerReferences };
};

const readyIn = (slice: KubeObject | undefined): number =>
  ((slice as unknown as EndpointSlice | undefined)?.endpoints ?? []).filter(({ conditions }) => conditions?.ready)
    .length;

/** The body of a user's request hasn't been validated, so it can be anything. */
const bodyOf = ({ body }: ApiRequest): KubeObject => (typeof body === 'object' && body ? body : {}) as KubeObject;

function podCargo({ request, stored, isByUser }: Write): Cargo | undefined {
  const { verb, subresource, namespace } = request;
  const body = bodyOf(request);
  if (verb === 'create' && !subresource) {
    const name = String(body.metadata?.name ?? body.metadata?.generateName ?? '');
    return { type: 'new-pod', pod: { ...(isByUser ? { name } : identityOf(body)), namespace } };
  }
  if (!stored || !isActive(stored)) return undefined;
  const pod = identityOf(stored);
  if (subresource === 'binding') return { type: 'binding', pod, node: String(body['target']?.name) };
  if (verb === 'delete' || subresource === 'eviction') {
    const isEviction = subresource === 'eviction' || isTrue(stored, 'DisruptionTarget');
    return { type: 'deletion', pod, isEviction };
  }
  const isReport = subresource === 'status' && !isByUser;
  return isReport && isTrue(body, 'Ready') && !isTrue(stored, 'Ready') ? { type: 'ready', pod } : undefined;
}

function replicasCargo({ request, stored, isByUser }: Write): Cargo | undefined {
  const { kind, spec } = bodyOf(request);
  const [from, replicas]: unknown[] = [stored?.spec?.replicas ?? 0, spec?.replicas];
  if (typeof replicas !== 'number' || replicas === from || request.subresource === 'status') return undefined;
  if (isByUser && (!stored || spec.template)) return undefined;
  return { type: 'replicas', kind: stored?.kind ?? kind, replicas, isMore: replicas > Number(from) };
}

function controllersCargo({ request, stored }: Write): Cargo | undefined {
  const body = bodyOf(request);
  if (request.resource === 'nodes')
    return conditionOf(body, 'Ready')?.status === 'Unknown' && isTrue(stored, 'Ready')
      ? { type: 'not-ready' }
      : undefined;
  if (request.resource !== 'endpointslices' || request.verb === 'delete') return undefined;
  const [ready, service = ''] = [readyIn(body), body.metadata?.labels?.['kubernetes.io/service-name']];
  return ready === readyIn(stored) ? undefined : { type: 'endpoints', service, ready, isMore: ready > readyIn(stored) };
}

function usersCargo({ request, stored }: Write): Cargo | undefined {
  const { kind = stored?.kind, spec } = bodyOf(request);
  // Reviews and tokens are created, but not stored.
  if (typeof kind !== 'string' || /Review$|^TokenRequest$/.test(kind)) return undefined;
  const verb = stored || request.verb === 'delete' ? VERBS[request.verb as keyof typeof VERBS] : 'create';
  const image: unknown = spec?.template?.spec?.containers?.[0]?.image;
  const isNewImage = verb === 'change' && image !== stored?.spec?.template?.spec?.containers?.[0]?.image;
  return {
    type: 'object',
    kind: stored?.kind ?? kind,
    verb,
    ...(isNewImage && typeof image === 'string' && { image }),
  };
}

/** Undefined for a write that only keeps books, such as a status or an Event. */
export function cargoOf(write: Write): Cargo | undefined {
  const special = write.request.resource === 'pods' ? podCargo(write) : replicasCargo(write);
  return special ?? (write.isByUser ? usersCargo(write) : controllersCargo(write));
}

/** The components that act on a write that was just stored, the main one first. A kubelet is given by its actor ID. */
export function receiversOf({ cargo, isByUser }: Sent, key: string, object: KubeObject | null): string[] {
  if (cargo.type === 'endpoints') return ['kube-proxy'];
  if (cargo.type === 'ready' || CONTROLLED.test(key)) return ['kube-controller-manager'];
  if (!key.startsWith('pods/') || !object || cargo.type === 'object') return [];
  if (!object.spec.nodeName) return ['kube-scheduler'];
  const isReplaced = cargo.type === 'deletion' && (isByUser || cargo.isEviction) && ownerOf(object) !== undefined;
  return [`${object.spec.nodeName}/kubelet`, ...(isReplaced ? ['kube-controller-manager'] : [])];
}
