import type { LoadBalancerIngress, Node } from 'kubernetes-types/core/v1.d.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { type CloudBalancerSpec, type CloudError, isCloudError } from '../../../contracts/cloud.ts';
import type { Process } from '../../../engine/index.ts';
import type { Cloud } from '../cloud.ts';
import type { ServiceObject } from './changes.ts';

const KUBE_PROXY_HEALTHZ = 10_256;
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';
const TO_BE_DELETED = 'ToBeDeletedByClusterAutoscaler';

/** Source: kubernetes v1.32 cloud-provider cloud.go, DefaultLoadBalancerName. */
const nameOf = ({ metadata }: ServiceObject): string => `a${metadata.uid!.replaceAll('-', '')}`.slice(0, 32);

/**
 * Returns whether a node is a load balancer backend. Readiness doesn't matter. Source: kubernetes v1.32 cloud-provider
 * controllers/service/controller.go, stableNodeSetPredicates.
 */
export const isTarget = ({ metadata, spec }: Typed<Node>): boolean =>
  metadata.deletionTimestamp === undefined &&
  metadata.labels?.[EXCLUDED] === undefined &&
  Boolean(spec?.providerID) &&
  !spec?.taints?.some(({ key }) => key === TO_BE_DELETED);

/** The provider-specific part of a cloud controller manager, which turns Services into load balancer calls. */
export class LoadBalancers {
  private readonly cloud: Cloud;

  constructor(cloud: Cloud) {
    this.cloud = cloud;
  }

  exists(service: ServiceObject): Process<boolean | CloudError> {
    return this.cloud.ask<boolean>({ method: 'GetLoadBalancer', name: nameOf(service) }, aboutOf(service));
  }

  /** Waits until the load balancer is ready and returns the value for `status.loadBalancer.ingress`. */
  *ensure(service: ServiceObject, nodes: readonly string[]): Process<LoadBalancerIngress[] | CloudError> {
    const spec = specOf(service, nodes);
    const made = yield* this.cloud.ask<{ readonly address: string }>(
      { method: 'EnsureLoadBalancer', name: spec.name, spec },
      aboutOf(service),
    );
    // The load balancer sends traffic to node ports, so traffic from pods to this address also goes through it.
    return isCloudError(made) ? made : [{ ip: made.address, ipMode: 'Proxy' } as LoadBalancerIngress];
  }

  update(service: ServiceObject, nodes: readonly string[]): Process<null | CloudError> {
    return this.cloud.ask<null>({ method: 'UpdateLoadBalancer', name: nameOf(service), nodes }, aboutOf(service));
  }

  delete(service: ServiceObject): Process<null | CloudError> {
    return this.cloud.ask<null>({ method: 'DeleteLoadBalancer', name: nameOf(service) }, aboutOf(service));
  }
}

const aboutOf = (service: ServiceObject): string => `services/${objectKey(service)}`;

function specOf(service: ServiceObject, nodes: readonly string[]): CloudBalancerSpec {
  const { ports = [], loadBalancerSourceRanges = [], healthCheckNodePort } = service.spec!;
  return {
    name: nameOf(service),
    service: objectKey(service),
    ports: ports.map(({ port, nodePort = 0, protocol }) => ({
      port,
      nodePort,
      protocol: protocol === 'UDP' ? 'UDP' : 'TCP',
    })),
    nodes: [...nodes].sort(compareStrings),
    healthCheck: { port: healthCheckNodePort || KUBE_PROXY_HEALTHZ, path: '/healthz' },
    sourceRanges: loadBalancerSourceRanges,
  };
}
