import type { ObjectRecord, SimulationCommand } from '../../../protocol/index.ts';
import { portsOf } from '../../../read-cluster/endpoints.ts';
import { objectsOf } from '../../../read-cluster/objects.ts';
import { selectsLabels } from '../../../read-cluster/selectors.ts';
import type { World } from '../../state/index.ts';
import { type DragHandlers, controllersOf } from './ingress.ts';

type TrafficCommand = Extract<SimulationCommand, { type: 'traffic' }>;

export const FIRST_RATE = 20;

/** Returns the Service in front of the Ingress or Gateway controller pods. */
export function doorOf(world: World, carried: DragHandlers): ObjectRecord | undefined {
  const labels = controllersOf(world, carried)[0]?.object.metadata.labels ?? {};
  const isWeb = (service: ObjectRecord): boolean => portsOf(service).some(({ port }) => port === 80);
  return objectsOf(world, 'services').find((service) => isWeb(service) && selectsLabels(service, labels));
}

/**
 * Builds a traffic command for the host and path of an Ingress's first rule. Returns undefined if the controller has no
 * Service.
 */
export function visitsTo({ object: { spec = {} } }: ObjectRecord, world: World): TrafficCommand | undefined {
  const door = doorOf(world, 'ingresses')?.object.metadata;
  if (!door) return undefined;
  const [{ host = '', http = undefined } = {}] = (spec.rules ?? []) as readonly {
    readonly host?: string;
    readonly http?: { readonly paths: readonly { readonly path?: string }[] };
  }[];
  const [path = '/'] = (http?.paths ?? []).map((one) => one.path ?? '/').filter((one) => /^[\w/.-]+$/.test(one));
  return {
    type: 'traffic',
    service: `${door.namespace}/${door.name}`,
    port: spec.tls?.length > 0 ? 443 : 80,
    ...(host === '' ? {} : { host: host.replace('*', 'www') }),
    path,
    requestsPerSecond: FIRST_RATE,
  };
}
