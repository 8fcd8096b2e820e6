import type { PodSpec, ServicePort } from 'kubernetes-types/core/v1.d.ts';
import { indexBySelector } from '../../../../read-cluster/selectors.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import { type Inventory, podSpecOf, selectsManifest } from '../objects.ts';

export interface ManifestWorkload {
  /** `namespace/name`. */
  readonly id: string;
  readonly object: KubeObject;
  readonly spec: PodSpec;
  /** The Services that select its pods. */
  readonly services: readonly KubeObject[];
}

export const idOf = ({ metadata }: KubeObject): string => `${metadata.namespace}/${metadata.name}`;

export const tcpPortsOf = ({ spec }: KubeObject): ServicePort[] =>
  ((spec?.ports ?? []) as ServicePort[]).filter(({ protocol = 'TCP', port }) => protocol === 'TCP' && port > 0);

export function workloadsOf(inventory: Inventory): ManifestWorkload[] {
  const servicesFor = indexBySelector(inventory.ofKind('Service'));
  return inventory.objects.flatMap((object) => {
    const spec = podSpecOf(object);
    if (!spec?.containers) return [];
    const services = servicesFor((object.spec.template ?? object).metadata?.labels);
    return { id: idOf(object), object, spec, services: services.filter((one) => selectsManifest(one, object)) };
  });
}
