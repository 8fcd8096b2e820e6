import type { Service, ServicePort } from 'kubernetes-types/core/v1.d.ts';
import { type Process, Signal } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { silentKubectl } from '../kubectl/silent-kubectl.ts';
import {
  exit,
  fail,
  fill,
  flagValue,
  type Invocation,
  isEarlier,
  refuseFormat,
  table,
  TOO_EARLY,
  USE_PRESET,
} from './command.ts';
import { minikubeOf } from './lifecycle.ts';
import type { Address } from './load-balancers.ts';
import { mainNode } from './nodes.ts';

const FIRST_TUNNEL_PORT = 41_235;
/** Where each port of localhost leads while `minikube service` runs. */
const tunnels = new WeakMap<ClusterControl, Map<number, Address>>();

/** The cluster IP and port behind an address, if `minikube service` has a tunnel there. */
export const tunnelDestination = (cluster: ClusterControl, { ip, port }: Address): Address | undefined =>
  ip.startsWith('127.') ? tunnels.get(cluster)?.get(port) : undefined;

interface Exposed {
  readonly service: Service;
  readonly urls: readonly string[];
}

const keyOf = ({ metadata }: Service): string => `${metadata!.namespace}/${metadata!.name}`;
const portsOf = ({ spec }: Service): ServicePort[] => spec?.ports ?? [];

/** Undefined if `--format` isn't supported. */
function urlOf({ options }: Invocation, IP: string, Port: number, Name = ''): string | undefined {
  const url = fill(flagValue(options, 'format') ?? 'http://{{.IP}}:{{.Port}}', { IP, Port, Name });
  return options.has('https') ? url?.replace(/^http:/, 'https:') : url;
}

function atNodePorts(invocation: Invocation, one: Service): Exposed {
  const node = mainNode(invocation.cluster)?.machine.name;
  const urls = portsOf(one).flatMap(({ nodePort, name }) =>
    node && nodePort ? urlOf(invocation, hostAddress(node), nodePort, name)! : [],
  );
  return { service: one, urls };
}

function tableOf(all: readonly Exposed[]): string {
  const rows = all.map(({ service: one, urls }) => [
    ...keyOf(one).split('/'),
    portsOf(one)
      .flatMap(({ name, port, nodePort }) => (nodePort ? `${name ? `${name}/` : ''}${port}` : []))
      .join(' '),
    urls.join(' ') || 'No node port',
  ]);
  return table([['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'], ...rows]);
}

function print({ call, options }: Invocation, exposed: Exposed): void {
  call.out(options.has('url') ? exposed.urls.map((url) => `${url}\n`).join('') : tableOf([exposed]));
}

function open({ call, options, openInBrowser }: Invocation, { service: one, urls }: Exposed): void {
  if (options.has('url') || urls.length === 0) return;
  call.out(`* Opening service ${keyOf(one)} in the Browser tab...\n`);
  openInBrowser(urls[0]);
}

function* lacksPods({ cluster }: Invocation, { metadata, spec }: Service): Process<boolean> {
  const selector = Object.entries(spec?.selector ?? {}).map((pair) => pair.join('='));
  if (selector.length === 0) return false;
  const which = ['-n', metadata!.namespace!, '-l', selector.join(), '--field-selector=status.phase=Running'];
  return (yield* silentKubectl(cluster.assembly, ['get', 'pods', ...which, '-o', 'name'])).stdout === '';
}

/** Forwards a port of localhost to each port of the Services, until it's canceled. */
function* tunnelTo(invocation: Invocation, services: readonly Service[]): Process<number> {
  const { call, cluster, options } = invocation;
  if (isEarlier(invocation)) return fail(call, TOO_EARLY);
  const headless = services.find(({ spec }) => (spec?.clusterIP ?? 'None') === 'None');
  if (headless && services.length === 1)
    return fail(call, `service ${keyOf(headless)} has no cluster IP to tunnel to. Use kubectl port-forward.`);
  call.err(
    `! Services [${services.map(keyOf).join(' ')}] have type "ClusterIP" not meant to be exposed, however for local development minikube allows you to access this !\n`,
  );
  const ports = tunnels.get(cluster) ?? new Map<number, Address>();
  tunnels.set(cluster, ports);
  const own: number[] = [];
  const listen = (to: Address): number => {
    const port = Math.max(FIRST_TUNNEL_PORT - 1, ...ports.keys()) + 1;
    ports.set(port, to);
    return (own.push(port), port);
  };
  try {
    for (const one of services) {
      const ip = one.spec?.clusterIP ?? 'None';
      if (ip === 'None') continue;
      const urls = portsOf(one).map(({ port, name }) => urlOf(invocation, '127.0.0.1', listen({ ip, port }), name)!);
      if (!options.has('url')) call.out(`* Starting tunnel for service ${one.metadata!.name}.\n`);
      print(invocation, { service: one, urls });
      open(invocation, { service: one, urls });
    }
    call.err('! Because you are using a Docker driver on linux, the terminal needs to be open to run it.\n');
    for (;;) yield* new Signal().wait();
  } finally {
    for (const port of own) ports.delete(port);
  }
}

const notFound = (name: string | undefined, namespace = ''): string =>
  name === undefined
    ? `No services were found in the '${namespace}' namespace.\nYou may select another namespace by using 'minikube service --all -n <namespace>'`
    : `Service '${name}' was not found in '${namespace}' namespace.\nYou may select another namespace by using 'minikube service ${name} -n <namespace>'. Or list out all the services using 'minikube service list'`;

/**
 * Source: minikube cmd/minikube/cmd/service.go. Differs: `minikube service --url` returns at once for a node port, as
 * on Linux, and keeps a tunnel open for a ClusterIP Service, as on macOS and Windows.
 */
export function* service(invocation: Invocation): Process<number> {
  const { call, cluster, options, args } = invocation;
  const isList = args[0] === 'list';
  if (!isList && options.has('all') === args.length > 0)
    return exit(call, 'MK_USAGE', 'You must specify service name(s) or --all');
  if (urlOf(invocation, '', 0) === undefined) return refuseFormat(call, ['IP', 'Port', 'Name']);
  const namespace = flagValue(options, 'n', 'namespace') ?? (isList ? undefined : 'default');
  const scope = namespace === undefined ? ['-A'] : ['-n', namespace];
  const { exitCode, stdout, stderr } = yield* silentKubectl(cluster.assembly, ['get', 'svc', ...scope, '-o', 'json']);
  if (exitCode !== 0) return fail(call, stderr.trim());
  const all = (JSON.parse(stdout) as { items: Service[] }).items.map((one) => atNodePorts(invocation, one));
  if (isList || (options.has('all') && isEarlier(invocation))) return (call.out(tableOf(all)), 0);
  const chosen = all.filter((one) => args.length === 0 || args.includes(one.service.metadata!.name!));
  if (chosen.length === 0) return exit(call, 'SVC_NOT_FOUND', notFound(args[0], namespace));
  for (const one of chosen) {
    print(invocation, one);
    if (one.urls.length === 0) call.out(`* service ${keyOf(one.service)} has no node port\n`);
    const reason = `service not available: no running pod for service ${one.service.metadata!.name} found`;
    if (!isEarlier(invocation) && (yield* lacksPods(invocation, one.service)))
      return exit(call, 'SVC_UNREACHABLE', reason);
  }
  for (const one of chosen) open(invocation, one);
  const internal = chosen.flatMap((one) => (one.urls.length === 0 ? one.service : []));
  return internal.length === 0 ? 0 : yield* tunnelTo(invocation, internal);
}

export function* tunnel({ call, cluster }: Invocation): Process<number> {
  const minikube = minikubeOf(cluster);
  if (!minikube) return fail(call, `tunnel is not simulated in this cluster. ${USE_PRESET}`);
  call.out(
    '* Tunnel successfully started\n* LoadBalancer Services have an external IP for as long as this command runs.\n',
  );
  return yield* minikube.loadBalancers.tunnel();
}
