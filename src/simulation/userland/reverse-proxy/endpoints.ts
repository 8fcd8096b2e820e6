import type { Service, ServicePort } from 'kubernetes-types/core/v1.d.ts';
import type { EndpointSlice } from 'kubernetes-types/discovery/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';

export interface Endpoint {
  readonly ip: string;
  readonly port: number;
}

/**
 * Finds the Service port that a backend refers to, by number, target port or name. Source: ingress-nginx v1.12
 * internal/ingress/controller/controller.go, serviceEndpoints.
 */
const portFor = ({ spec }: Typed<Service>, wanted: string): ServicePort | undefined =>
  spec?.ports?.find(
    ({ port, targetPort, name }) => String(port) === wanted || String(targetPort) === wanted || name === wanted,
  );

/** The addresses of the ready pods behind a port of a Service, as its EndpointSlices have them. */
export function endpointsOf(
  service: Typed<Service>,
  wanted: string,
  slices: Iterable<Typed<EndpointSlice>>,
): readonly Endpoint[] {
  const port = portFor(service, wanted);
  if (!port) return [];
  const found = new Map<string, Endpoint>();
  for (const { endpoints, ports } of slices) {
    const own = ports?.find((one) => (one.name ?? '') === (port.name ?? ''));
    if (own?.port == null) continue;
    for (const { addresses, conditions } of endpoints)
      if (conditions?.ready !== false) found.set(`${addresses[0]}:${own.port}`, { ip: addresses[0], port: own.port });
  }
  return [...found.values()];
}
