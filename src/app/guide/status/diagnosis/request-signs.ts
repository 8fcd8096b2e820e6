import { containerPortOf, readingOf } from '../../../../read-cluster/containers.ts';
import { objectsOf, splitObjectKey, keyOf, nameIn } from '../../../../read-cluster/objects.ts';
import type { World } from '../../../state/index.ts';
import type {
  ActionRecord,
  FollowedRequest,
  MachineRecord,
  ObjectRecord,
  PacketRefusal,
  TallyRecord,
} from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { isCut, isPoweredOff, isProxyDown } from '../../../../read-cluster/nodes.ts';
import { topOwnerKeyOf } from '../../../../read-cluster/owners.ts';
import { isActive, nodeNameOf } from '../../../../read-cluster/pods.ts';
import { askedName, ipOf, isResolved, mainOf, onwardOf, portOf } from '../../../../read-cluster/traced-requests.ts';
import { selectorFromSet } from '../../../../simulation/apimachinery/labels.ts';
import { shortPodName } from '../../../../read-cluster/pod-names.ts';
import { backendsOf, calledService, endpointsOf, portsOf } from '../../../../read-cluster/endpoints.ts';
import { recordingOf } from '../../../../world/recording.ts';
import { lastAction } from '../../../state/queries/actions.ts';
import type { Moment, Signs } from '../../../../diagnosis/signs/signs.ts';

/** Where a request stopped. If a proxy or an app made another request to answer it, this is about that one. */
export interface Stop {
  readonly askedUs: number;
  /** `namespace/name`, if it was for a Service. */
  readonly service: string | undefined;
  readonly port: number;
  /** The node whose rules it matched, and what they did. */
  readonly entered: string;
  readonly rule: 'chosen' | 'none' | 'reject' | 'drop' | undefined;
  readonly ip: string | undefined;
  readonly outcome: 'refused' | 'timeout' | 'error';
  readonly status?: number | undefined;
  readonly blocked?: Partial<PacketRefusal> | undefined;
  /** The name, if it stopped at a DNS lookup. */
  readonly host?: string | undefined;
  /** The host and path, if an ingress controller or a Gateway had no rule for them. */
  readonly unrouted?: string | undefined;
  /** The keys of the workloads that it passed through, from the first to the one whose call stopped. */
  readonly callers?: readonly string[];
}

/** For a request whose trace the host no longer has. */
export function stopOfTally({ service, port, example }: TallyRecord): Stop {
  const { askedUs, entered, rule, ip, status, stopped } = example;
  const outcome = example.outcome === 'lost' ? 'timeout' : example.outcome === 'refused' ? 'refused' : 'error';
  return { askedUs, service, port, entered, rule, ip, outcome, status, blocked: stopped && { direction: 'ingress' } };
}

export function hasFailed(request: FollowedRequest): boolean {
  const packet = mainOf(request);
  if (packet.outcome === undefined) return false;
  return packet.outcome !== 'open' || (packet.status ?? 0) >= 400 || (!request.packet && !isResolved(packet));
}

/** Adds a pod's workload to the start of a stop's callers. */
export function calledBy(world: World, key: string, stop: Stop): Stop {
  const pod = world.object(key);
  return pod ? { ...stop, callers: [topOwnerKeyOf(world, pod), ...(stop.callers ?? [])] } : stop;
}

/** The `namespace/name` of the Service that a host names, if DNS lacks it only because it has no ready endpoint. */
function emptyHeadless(world: World, sender: string, host: string): string | undefined {
  const key = calledService(world, splitObjectKey(sender).namespace, { host });
  if (!key || world.object(key)!.object['spec']?.clusterIP !== 'None') return undefined;
  return endpointsOf(world, key).some(({ ready }) => ready) ? undefined : key.slice('services/'.length);
}

export function stopOfTrace(world: World, request: FollowedRequest, routedTo?: string): Stop {
  const packet = mainOf(request);
  const { askedUs, asked, hops, status, host = '', path } = packet;
  const { route } = hops.at(-1) ?? {};
  const backend = route?.rules[route.matched]?.service;
  const onward = onwardOf(packet);
  // An upstream request that never ends makes the first one time out.
  if (request.packet && onward && (hasFailed(onward) || mainOf(onward).outcome === undefined)) {
    const inner = stopOfTrace(world, onward, backend);
    return route ? inner : calledBy(world, onward.by, inner);
  }
  const hop = hops.find(({ rules }) => rules);
  const addressed = objectsOf(world, 'services').find(({ object }) => object['spec']?.clusterIP === ipOf(asked));
  const target = hops.at(-1)?.chosen ?? hops.at(-1)?.asked ?? asked;
  const service = hop?.rules?.service ?? routedTo ?? request.service ?? (addressed && keyOf(addressed).slice(9));
  const stop: Stop = {
    askedUs,
    service,
    port: Number(portOf(asked)),
    entered: (hop ?? hops[0])?.machine ?? '',
    rule: hop?.rule ?? (service && !routedTo && hops.length > 0 ? 'none' : undefined),
    ip: ipOf(target),
    outcome: packet.outcome === 'open' ? 'error' : packet.outcome === 'refused' ? 'refused' : 'timeout',
    status,
    blocked: packet.outcome === 'open' ? undefined : hops.find(({ stopped }) => stopped)?.stopped,
    host: request.packet ? undefined : askedName(request),
  };
  const headless = stop.host && stop.outcome === 'error' && emptyHeadless(world, request.by, stop.host);
  if (headless) return { ...stop, service: headless, host: undefined, rule: 'reject', entered: '', ip: undefined };
  if (!route || onward) return stop;
  // The controller answered by itself.
  if (backend) return { ...stop, service: backend, rule: 'reject', entered: '', ip: undefined };
  return { ...stop, unrouted: host + path };
}

export interface RequestSigns extends Signs {
  readonly stop: Stop;
  readonly service: ObjectRecord | undefined;
  /** The pods that the Service selects, and the workloads whose pods it would select. */
  readonly selected: readonly ObjectRecord[];
  /** Whether the Service also selects pods that are terminating or have ended. */
  readonly hasLostPods: boolean;
  readonly workloads: readonly ObjectRecord[];
  readonly hasEndpoints: boolean;
  /** The pod that it was sent to, if it still exists. */
  readonly target: ObjectRecord | undefined;
  /** Whether the rules that it matched differ from the endpoints, on a node whose kube-proxy can't update them. */
  readonly isStale: boolean;
  /** Whether the pod runs, but doesn't listen on the port that the Service sends to. */
  readonly isWrongPort: boolean;
  /** The nodes without power that it may have been sent to, if it reached no node's rules. */
  readonly deadEntries: readonly string[];
  readonly isTargetOff: boolean;
  /** Whether its containers ended when the node lost power, and haven't been started since. */
  readonly isTargetRebooted: boolean;
  readonly isTargetCut: boolean;
  readonly isTargetHung: boolean;
  readonly isTargetDown: boolean;
  /** Whether the cluster was changed, or the pod's container started, after the request was sent. */
  readonly isOutdated: boolean;
}

/** A container may take this long to open its port. */
const OPENING_US = 5 * SECOND_US;

function deadEntriesOf(world: World, { service, rule, entered, ip }: Stop): string[] {
  const addressed = objectsOf(world, 'nodes')
    .filter(({ object }) => object['status']?.addresses?.some(({ address }: { address: string }) => address === ip))
    .map(({ object }) => object.metadata.name!);
  const possible = world.get('machines', entered) ? [entered] : world.machinesByRole.keys('worker');
  const nodes = addressed.length === 0 && service && rule === undefined ? possible : addressed;
  return nodes.filter((node) => isPoweredOff(world, node));
}

/** Adds a stop for each of the Service's other endpoints without power, which the samples would find only by chance. */
export function withDeadEndpoints(world: World, stop: Stop): Stop[] {
  const dead = objectsOf(world, 'pods').flatMap((pod) =>
    isPoweredOff(world, nodeNameOf(pod)) ? (pod.object['status']?.podIP ?? []) : [],
  );
  if (stop.rule !== 'chosen' || !dead.includes(stop.ip)) return [stop];
  const others = endpointsOf(world, `services/${stop.service}`).filter(({ ip, ready }) => ready && dead.includes(ip));
  return [stop, ...others.map(({ ip }) => ({ ...stop, ip }))];
}

/** When a machine last lost power, in virtual µs. */
const lastOffUs = (world: World, machine: string, atUs: number): number =>
  recordingOf(world)
    .versions<MachineRecord>('machines', machine, atUs)
    .findLast(({ record }) => record?.powered === false)?.atUs ?? -Infinity;

/** The names of a namespace's NetworkPolicies: those of `policies` that still exist, or all if it's empty. */
const policiesIn = (world: World, namespace: string, policies: readonly string[]): string[] =>
  objectsOf(world, 'networkpolicies')
    .filter(({ object: { metadata } }) => metadata.namespace === namespace)
    .map(({ object }) => object.metadata.name!)
    .filter((policy) => policies.length === 0 || policies.includes(policy));

/** Compares where a request stopped with the cluster as it is now. */
export function requestSigns({ world, atUs }: Moment, stop: Stop, isApiDown: boolean): RequestSigns {
  const key = `services/${stop.service}`;
  const { namespace, name } = splitObjectKey(key);
  const service = world.object(key);
  const pods = objectsOf(world, 'pods').filter((pod) => isActive(pod) || pod.object['status']?.phase === 'Running');
  const backends = backendsOf(world, service, 'pods');
  const selected = backends.filter(isActive);
  const ready = endpointsOf(world, key).filter((endpoint) => endpoint.ready);
  const target = pods.find(
    ({ object }) => stop.ip && object['status']?.podIP === stop.ip && !object['spec'].hostNetwork,
  );
  const sample = target ?? selected[0];
  const node = target ? nodeNameOf(target) : '';
  const containers: readonly { name: string }[] = sample?.object['spec'].containers ?? [];
  const readings = containers.flatMap((container) => readingOf(world, sample!, container.name) ?? []);
  const listening = readings.flatMap(({ ports, exit }) => (exit ? [] : ports));
  const isUp =
    readings.length > 0 && readings.every((one) => !one.exit && !one.isStarting && atUs - one.startedAtUs > OPENING_US);
  const ports = portsOf(service);
  const port = ports.find((one) => [one.port, one.nodePort].includes(stop.port)) ?? ports[0];
  const wanted = port?.targetPort ?? stop.port;
  const isListed = stop.rule === 'chosen' ? ready.some(({ ip }) => ip === stop.ip) : ready.length === 0;
  const { policies = [], pod: fenced = '' } = stop.blocked ?? {};
  const fencedIn = fenced.split('/')[0] || namespace;
  const existing = policiesIn(world, fencedIn, policies);
  return {
    symptom: 'requests',
    key: service ? key : target ? keyOf(target) : '',
    group: stop.host ?? stop.service ?? stop.ip ?? '',
    sinceUs: stop.askedUs,
    stop,
    service,
    selected,
    hasLostPods: backends.length > selected.length,
    workloads: backendsOf(world, service, 'deployments', 'statefulsets'),
    hasEndpoints: ready.length > 0,
    target,
    isStale:
      stop.rule !== undefined && stop.entered !== '' && !isListed && (isApiDown || isProxyDown(world, stop.entered)),
    isWrongPort: isUp && !listening.includes(containerPortOf(sample!, wanted) ?? -1),
    deadEntries: deadEntriesOf(world, stop),
    isTargetOff: isPoweredOff(world, node),
    isTargetRebooted: readings.length > 0 && readings.every((one) => one.startedAtUs < lastOffUs(world, node, atUs)),
    isTargetCut: isCut(world, (a, b) => [node, stop.entered].includes(a) && ['*', node, stop.entered].includes(b)),
    isTargetHung: target !== undefined && readings.some(({ hangs, exit }) => hangs && !exit),
    isTargetDown: target !== undefined && !isUp,
    isOutdated: Math.max(lastAction(world, atUs)?.atUs ?? 0, ...readings.map((one) => one.startedAtUs)) > stop.askedUs,
    values: {
      name: stop.service && name,
      namespace: stop.blocked ? fencedIn : namespace,
      port: stop.port,
      targetPort: wanted,
      listening: [...new Set(listening)].join(', '),
      selector: selectorFromSet(service?.object['spec'].selector).toString(),
      node: stop.entered,
      targetNode: node,
      pod: shortPodName(fenced ? nameIn(fenced) : (sample?.object.metadata.name ?? stop.ip ?? '')),
      starting: readings.find(({ isStarting, exit }) => isStarting && !exit)?.container,
      cpuLimit: sample?.object['spec'].containers[0].resources?.limits?.cpu,
      target: sample?.object.metadata.name,
      policies: existing.join(', '),
      policy: stop.blocked && existing[0],
      status: stop.status,
      host: stop.host ?? stop.unrouted,
    },
  };
}

/** Whether the host that DNS doesn't know is a Service that the user has deleted, so that its name is no typo. */
export function isDeletedService({ host = '', callers }: Stop, actions: readonly ActionRecord[]): boolean {
  const caller = callers?.at(-1);
  const [name, namespace = caller ? splitObjectKey(caller).namespace : 'default'] = host.split('.');
  const last = actions.findLast(({ subjects }) => subjects.includes(`services/${namespace}/${name}`));
  return last?.kind === 'delete' || last?.params['verb'] === 'deleted';
}
