import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { Release } from '../../../versions/index.ts';

/**
 * Source: kubernetes v1.32 pkg/api/service/warnings.go, GetWarningsForService.
 * Differs: there are no warnings for IP addresses in nonstandard notation.
 */
export function serviceWarnings(service: Service, release?: Release): string[] {
  const { type, trafficDistribution, clusterIP, loadBalancerIP, sessionAffinity, externalIPs, externalName } =
    service.spec ?? {};
  const warnings: string[] = [];
  if (service.metadata?.annotations?.['service.kubernetes.io/topology-aware-hints'] !== undefined) {
    warnings.push(
      'annotation service.kubernetes.io/topology-aware-hints is deprecated, please use service.kubernetes.io/topology-mode instead',
    );
  }
  if (type === 'ClusterIP' && clusterIP === 'None') {
    if (loadBalancerIP) warnings.push('spec.loadBalancerIP is ignored for headless services');
    if (externalIPs?.length) warnings.push('spec.externalIPs is ignored for headless services');
    if (sessionAffinity !== 'None') warnings.push('spec.SessionAffinity is ignored for headless services');
  }
  if (type === 'ExternalName' && externalIPs?.length)
    warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"');
  else if (clusterIP !== 'None' && externalIPs?.length && release?.has('ExternalIPsDeprecated'))
    warnings.push('spec.externalIPs is deprecated and may no longer be implemented in some clusters');
  if (type !== 'ExternalName' && externalName)
    warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"');
  if (trafficDistribution === 'PreferClose' && release?.has('PreferCloseDeprecated'))
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"');
  return warnings;
}
