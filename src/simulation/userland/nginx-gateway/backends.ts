import { errorText, notFound, notSupported, required } from '../../apimachinery/field.ts';
import { isGranted, type Known } from './known.ts';
import type { BackendRef, HttpRoute } from './objects.ts';
import { backendRefused, type GatewayVerdict } from './verdicts.ts';

/** A Service that receives a weighted share of a rule's requests. */
export interface Backend {
  /** `namespace/name`. */
  readonly service: string;
  readonly port: number;
  readonly weight: number;
  /** If set, the backend's share of requests gets a 500. */
  readonly problem: GatewayVerdict | undefined;
}

/**
 * `at` is the reference's field path in the route. Source: nginx-gateway-fabric v1.6
 * internal/mode/static/state/graph/backend_refs.go, createBackendRef.
 */
export function backendOf(reference: BackendRef, route: HttpRoute, at: string, known: Known): Backend {
  const { namespace = route.metadata.namespace!, name, port = 0, weight = 1 } = reference;
  const service = `${namespace}/${name}`;
  return { service, port, weight, problem: problemOf(reference, route, at, service, known) };
}

function problemOf(
  { group = '', kind = 'Service', namespace, name, port }: BackendRef,
  { metadata }: HttpRoute,
  at: string,
  key: string,
  known: Known,
): GatewayVerdict | undefined {
  if (group !== '' && group !== 'core')
    return backendRefused('InvalidKind', errorText(notSupported(`${at}.group`, group, ['core', ''])));
  if (kind !== 'Service')
    return backendRefused('InvalidKind', errorText(notSupported(`${at}.kind`, kind, ['Service'])));
  const own = metadata.namespace!;
  if (!isGranted(known, { kind: 'HTTPRoute', namespace: own }, { kind, namespace: namespace ?? own, name }))
    return backendRefused('RefNotPermitted', `Backend ref to Service ${key} not permitted by any ReferenceGrant`);
  if (port === undefined)
    return backendRefused('UnsupportedValue', errorText(required(`${at}.port`, 'port cannot be nil')));
  const service = known.service(key);
  if (!service) return backendRefused('BackendNotFound', errorText(notFound(`${at}.name`, name)));
  return service.spec?.ports?.some((one) => one.port === port)
    ? undefined
    : backendRefused('BackendNotFound', `no matching port for Service ${name} and port ${port}`);
}
