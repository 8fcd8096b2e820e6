import type { ObjectRecord } from '../../../protocol/index.ts';
import { endpointsIn, slicesOf } from '../../../read-cluster/endpoints.ts';
import { isReady, objectsOf } from '../../../read-cluster/objects.ts';
import type { World } from '../../state/index.ts';

/** Whether an Ingress path works and, if not, why. */
export type RouteState = 'works' | 'noService' | 'noPort' | 'noPods' | 'taken';

/** An Ingress path and its backend. */
interface Route {
  /** For example, `shop.example/cart`. The host is '*' if the rule has none. */
  readonly from: string;
  /** The key of its Service. */
  readonly service: string;
  /** `cart:80`. */
  readonly to: string;
  readonly state: RouteState;
  /** The number of ready pods behind the Service. */
  readonly pods: number;
  /** The older Ingress that already claims this path. */
  readonly other: string;
}

/**
 * Whether a running controller serves an Ingress. If not, the Ingress names no class, the class doesn't exist, or the
 * class's controller isn't running.
 */
export type Listener = 'runs' | 'noClass' | 'unknownClass' | 'noController';

/** An untyped part of an object, accessed by path. */
type Loose = ObjectRecord['object'][string];

interface Entry {
  readonly host: string;
  readonly path: string;
  readonly type: string;
  readonly backend: Loose;
}

const OLD_CLASS = 'kubernetes.io/ingress.class';

const specOf = (record: ObjectRecord): Loose => record.object['spec'] ?? {};

export const classOf = (record: ObjectRecord): string =>
  specOf(record).ingressClassName ?? record.object.metadata.annotations?.[OLD_CLASS] ?? '';

function entriesOf(record: ObjectRecord): readonly Entry[] {
  const { rules = [], defaultBackend } = specOf(record);
  const entries: Entry[] = (rules as Loose[]).flatMap(({ host, http }) =>
    ((http?.paths ?? []) as Loose[]).map(({ path, pathType, backend }) => ({
      host: host || '*',
      path: path || '/',
      type: pathType === 'Exact' ? 'Exact' : 'Prefix',
      backend,
    })),
  );
  return defaultBackend ? [...entries, { host: '*', path: '', type: 'default', backend: defaultBackend }] : entries;
}

/** Returns the older Ingresses of the same class. Controllers give them precedence. */
function rivals(world: World, record: ObjectRecord): readonly ObjectRecord[] {
  const ageOf = ({ object: { metadata } }: ObjectRecord): string =>
    `${String(metadata.creationTimestamp)} ${metadata.namespace}/${metadata.name}`;
  return objectsOf(world, 'ingresses').filter((one) => classOf(one) === classOf(record) && ageOf(one) < ageOf(record));
}

/** Returns an Ingress's paths, each with its backend and state. */
export function routesOf(record: ObjectRecord, world: World): readonly Route[] {
  const { namespace = '' } = record.object.metadata;
  const older = rivals(world, record).flatMap((one) =>
    entriesOf(one).map((entry) => ({ ...entry, name: one.object.metadata.name! })),
  );
  return entriesOf(record).flatMap(({ host, path, type, backend }) => {
    const { name, port = {} } = backend?.service ?? {};
    if (name === undefined) return [];
    const other = older.find((one) => one.host === host && one.path === path && one.type === type)?.name ?? '';
    const service = `services/${namespace}/${name}`;
    const pods = answering(world, service, port);
    const state = other !== '' ? 'taken' : typeof pods === 'string' ? pods : pods > 0 ? 'works' : 'noPods';
    const to = `${name}:${port.name ?? port.number}`;
    return [{ from: `${host}${path}`, service, to, state, pods: typeof pods === 'number' ? pods : 0, other }];
  });
}

/** Counts the ready pods behind a Service port. */
export function answering(world: World, key: string, wanted: Loose): number | 'noService' | 'noPort' {
  const service = world.object(key);
  if (!service) return 'noService';
  const ports = (specOf(service).ports ?? []) as readonly Loose[];
  const port = ports.find(({ name, port: number }) =>
    wanted.name === undefined ? number === wanted.number : name === wanted.name,
  );
  if (!port) return 'noPort';
  const endpoints = slicesOf(world, key)
    .filter(({ object }) => ((object['ports'] ?? []) as Loose[]).some(({ name }) => (name ?? '') === (port.name ?? '')))
    .flatMap(endpointsIn);
  return endpoints.filter(({ conditions }) => conditions?.ready !== false).length;
}

const controllers = { ingresses: /ingress-nginx\/controller/, gateways: /nginx-gateway-fabric/ } as const;
export type DragHandlers = keyof typeof controllers;

/** Returns the Ingress or Gateway controller pods. */
export const controllersOf = (world: World, carried: DragHandlers): readonly ObjectRecord[] =>
  objectsOf(world, 'pods').filter((pod) =>
    ((specOf(pod).containers ?? []) as Loose[]).some(({ image }) => controllers[carried].test(image)),
  );

/**
 * Checks whether a controller serves the Ingress. For unknown controllers, an address in the status counts as proof.
 */
export function listenerOf(record: ObjectRecord, world: World): Listener {
  const name = classOf(record);
  if (name === '') return 'noClass';
  const found = world.object(`ingressclasses/${name}`);
  // The nginx class is installed with its controller.
  if (!found) return name === 'nginx' ? 'noController' : 'unknownClass';
  const isOurs = specOf(found).controller === 'k8s.io/ingress-nginx';
  const runs = isOurs
    ? controllersOf(world, 'ingresses').some(isReady)
    : record.object['status']?.loadBalancer?.ingress?.length > 0;
  return runs ? 'runs' : 'noController';
}

/** Returns the TLS Secrets that an Ingress references but that don't exist. */
export function missingSecrets(record: ObjectRecord, world: World): readonly string[] {
  const { namespace } = record.object.metadata;
  const named = ((specOf(record).tls ?? []) as Loose[]).flatMap(({ secretName }) => (secretName as string) ?? []);
  return [...new Set(named)].filter((name) => !world.object(`secrets/${namespace}/${name}`));
}
