import type { Service } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { Typed } from '../../../apimachinery/meta.ts';

export type ServiceObject = Typed<Service>;

const CLEANUP = 'service.kubernetes.io/load-balancer-cleanup';

export const hasFinalizer = ({ metadata }: ServiceObject): boolean => metadata.finalizers?.includes(CLEANUP) === true;

/** Returns the Service's finalizers, with the load balancer cleanup finalizer added or removed. */
export const finalizersOf = ({ metadata }: ServiceObject, isKept: boolean): readonly string[] => [
  ...(metadata.finalizers ?? []).filter((name) => name !== CLEANUP),
  ...(isKept ? [CLEANUP] : []),
];

/** A Service with a `loadBalancerClass` belongs to another controller. */
export const wantsLoadBalancer = ({ spec }: ServiceObject): boolean =>
  spec?.type === 'LoadBalancer' && !spec.loadBalancerClass;

export const needsCleanup = (service: ServiceObject): boolean =>
  hasFinalizer(service) && (service.metadata.deletionTimestamp !== undefined || service.spec?.type !== 'LoadBalancer');

/** The event for a changed field, with values formatted as Go prints them. */
export type Change = readonly [reason: string, message: string];

const same = (a: unknown, b: unknown): boolean => deepEqual(a ?? null, b ?? null);
const list = (values: readonly string[] | undefined): string => `[${(values ?? []).join(' ')}]`;

/**
 * Returns whether a Service change requires a load balancer update, or the event that describes the change. Source:
 * kubernetes v1.32 cloud-provider controllers/service/controller.go, needsUpdate.
 */
export function changeOf(before: ServiceObject, after: ServiceObject): Change | boolean {
  const [old, now] = [before.spec!, after.spec!];
  if (!wantsLoadBalancer(before) && !wantsLoadBalancer(after)) return false;
  if (wantsLoadBalancer(before) !== wantsLoadBalancer(after)) return ['Type', `${old.type} -> ${now.type}`];
  if (!same(old.loadBalancerSourceRanges, now.loadBalancerSourceRanges))
    return [
      'LoadBalancerSourceRanges',
      `${list(old.loadBalancerSourceRanges)} -> ${list(now.loadBalancerSourceRanges)}`,
    ];
  if (!same(old.ports, now.ports) || old.sessionAffinity !== now.sessionAffinity) return true;
  if (!same(old.sessionAffinityConfig, now.sessionAffinityConfig)) return true;
  if ((old.loadBalancerIP ?? '') !== (now.loadBalancerIP ?? ''))
    return ['LoadbalancerIP', `${old.loadBalancerIP ?? ''} -> ${now.loadBalancerIP ?? ''}`];
  if (!same(before.metadata.annotations, after.metadata.annotations)) return true;
  if (before.metadata.uid !== after.metadata.uid) return ['UID', `${before.metadata.uid} -> ${after.metadata.uid}`];
  if (old.externalTrafficPolicy !== now.externalTrafficPolicy)
    return ['ExternalTrafficPolicy', `${old.externalTrafficPolicy} -> ${now.externalTrafficPolicy}`];
  return false;
}
