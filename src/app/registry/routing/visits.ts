import type { ObjectRecord, SimulationCommand } from '../../../protocol/index.ts';
import { matches, type World } from '../../state/index.ts';
import { type DragHandlers, controllersOf } from './ingress.ts';

type TrafficCommand = Extract<SimulationCommand, { type: 'traffic' }>;

export const FIRST_RATE = 20;

/** Returns the Service in front of the Ingress or Gateway controller pods. */
export function doorOf(world: World, carried: DragHandlers): ObjectRecord | undefined {
  const labels = controllersOf(world, carried)[0]?.object.metadata.labels ?? {};
  return world.byResource
    .keys('services')
    .flatMap((key) => world.object(key) ?? [])
    .find(({ object: { spec = {} } }) => {
      const selector = (spec.selector ?? {}) as Readonly<Record<string, string>>;
      const isWeb = ((spec.ports ?? []) as readonly { port: number }[]).some(({ port }) => port === 80);
      return isWeb && Object.keys(selector).length > 0 && matches({ matchLabels: selector }, labels);
    });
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
