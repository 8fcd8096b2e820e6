import type { ContainerStatus, Taint, Volume } from 'kubernetes-types/core/v1.d.ts';
import { controllerOf, type KubeObject } from '../../../apimachinery/meta.ts';

const OWNERS = /^(deployments|replicasets|statefulsets|daemonsets|jobs)\//;
const KEPT = /^(pods|nodes|services|horizontalpodautoscalers|persistentvolumeclaims|volumeattachments)\//;
const NONE: ReadonlySet<string> = new Set();

export const nameOf = (key: string): string => key.slice(key.lastIndexOf('/') + 1);
export const isWorkload = (key: string): boolean => OWNERS.test(key);

export const conditionOf = (object: KubeObject | null | undefined, type: string) =>
  (object?.status?.conditions as readonly { type: string; status: string; reason?: string }[] | undefined)?.find(
    (condition) => condition.type === type,
  );

export const isTrue = (object: KubeObject | null | undefined, type: string): boolean =>
  conditionOf(object, type)?.status === 'True';

export const taintsOf = (node: KubeObject | null | undefined): readonly Taint[] => node?.spec?.taints ?? [];
export const isOutOfService = (node: KubeObject | null | undefined): boolean =>
  taintsOf(node).some(({ key }) => key.endsWith('/out-of-service'));

/** Whether a controller counts the pod as one of its replicas. */
export const isActive = (pod: KubeObject | null | undefined): boolean =>
  !!pod && pod.metadata.deletionTimestamp === undefined && !/^(Failed|Succeeded)$/.test(pod.status?.phase ?? '');

export const containersOf = ({ status }: KubeObject): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

/** The key of the object's controller. */
export function ownerOf(object: KubeObject): string | undefined {
  const owner = controllerOf(object);
  return owner && `${owner.kind.toLowerCase()}s/${object.metadata.namespace}/${owner.name}`;
}

/** Whether the pod can be replaced on another node. DaemonSet pods and static pods can't. */
export const isMovable = (pod: KubeObject): boolean => !/^(DaemonSet|Node)$/.test(controllerOf(pod)?.kind ?? '');

class Index {
  private readonly buckets = new Map<string, Set<string>>();

  get(bucket: string): ReadonlySet<string> {
    return this.buckets.get(bucket) ?? NONE;
  }

  move(key: string, from: string | undefined, to: string | undefined): void {
    if (from === to) return;
    if (from !== undefined && this.buckets.get(from)?.delete(key) && this.get(from).size === 0)
      this.buckets.delete(from);
    if (to !== undefined) this.buckets.set(to, (this.buckets.get(to) ?? new Set<string>()).add(key));
  }
}

/** The pods, their owners, the nodes, the Services, the autoscalers and the disks, as of the latest commit. */
export class Objects {
  /** The objects that a controller owns, without the pods that aren't active. */
  readonly byOwner = new Index();
  /** Active pods by their top-level owner, which a pod keeps after that owner is deleted. */
  readonly byWorkload = new Index();
  readonly byNode = new Index();
  readonly byResource = new Index();
  /** The EndpointSlices that list a pod as ready. */
  readonly slicesByPod = new Index();
  private readonly all = new Map<string, KubeObject>();
  private readonly workloads = new Map<string, string>();

  get(key: string | undefined): KubeObject | undefined {
    return this.all.get(key ?? '');
  }

  /** The key of a pod's top-level owner, such as its Deployment. */
  workloadOf(pod: string): string | undefined {
    return this.workloads.get(pod);
  }

  /** The pods on a node that are active and could run elsewhere. */
  movableOn(node: string): string[] {
    return [...this.byNode.get(node)].filter((key) => isActive(this.get(key)) && isMovable(this.get(key)!));
  }

  /** The keys of the Services whose selector matches a pod. */
  servicesOf({ metadata: { namespace, labels = {} } }: KubeObject): string[] {
    return [...this.byResource.get('services')].filter((key) => {
      const { metadata, spec } = this.get(key)!;
      const selector = Object.entries((spec?.selector ?? {}) as Readonly<Record<string, string>>);
      const isSelected = selector.length > 0 && selector.every(([name, value]) => labels[name] === value);
      return isSelected && metadata.namespace === namespace && spec.type !== 'ExternalName';
    });
  }

  /** The other node that has a disk which a scheduled pod needs, and which only one node can have. */
  diskHolderOf(key: string): string | undefined {
    const { metadata, spec } = this.get(key)!;
    const volumes = ((spec.volumes ?? []) as readonly Volume[]).flatMap(({ persistentVolumeClaim: use }) => {
      const claim = use && this.get(`persistentvolumeclaims/${metadata.namespace}/${use.claimName}`)?.spec;
      return claim && spec.nodeName && !String(claim.accessModes).includes('Many') ? claim.volumeName : [];
    });
    return (volumes.length > 0 ? [...this.byResource.get('volumeattachments')] : [])
      .map((attachment) => this.get(attachment)!.spec)
      .find(({ source, nodeName }) => volumes.includes(source.persistentVolumeName) && nodeName !== spec.nodeName)
      ?.nodeName;
  }

  /** The key of the autoscaler of one of these workloads. */
  autoscalerOf(workloads: ReadonlySet<string>): string | undefined {
    return [...this.byResource.get('horizontalpodautoscalers')].find((key) => workloads.has(targetOf(this.get(key)!)));
  }

  /** `object` is null if it was deleted. */
  put(key: string, resource: string, object: KubeObject | null): void {
    if (!KEPT.test(key) && !isWorkload(key)) return;
    const before = this.get(key);
    if (object) this.all.set(key, object);
    else this.all.delete(key);
    const counted = (one: KubeObject | null | undefined) => (one && isActive(one) ? ownerOf(one) : undefined);
    this.byOwner.move(key, counted(before), counted(object));
    if (resource !== 'pods') return this.byResource.move(key, before && resource, object ? resource : undefined);
    this.byNode.move(key, before?.spec?.nodeName, object?.spec?.nodeName);
    const known = this.workloads.get(key);
    const isSame = before && object && ownerOf(before) === ownerOf(object);
    const workload = isSame ? known : object ? this.rootOf(ownerOf(object)) : undefined;
    this.byWorkload.move(key, isActive(before) ? known : undefined, isActive(object) ? workload : undefined);
    if (workload === undefined) this.workloads.delete(key);
    else this.workloads.set(key, workload);
  }

  private rootOf(owner: string | undefined): string | undefined {
    const replicaSet = owner?.startsWith('replicasets/') ? this.get(owner) : undefined;
    return (replicaSet && ownerOf(replicaSet)) ?? owner;
  }
}

/** The key of the workload that a HorizontalPodAutoscaler scales. */
export function targetOf({ metadata, spec }: KubeObject): string {
  const { kind = '', name = '' } = (spec?.scaleTargetRef ?? {}) as Readonly<Record<string, string>>;
  return `${kind.toLowerCase()}s/${metadata.namespace}/${name}`;
}
