// Turns a traced request into the stations that it passed and the steps that explain them.
import {
  isServiceIp,
  type FollowedPacket,
  type FollowedRequest,
  type PacketHop,
  type PacketRefusal,
} from '../../../protocol/index.ts';
import { arePoliciesEnforced } from '../../../read-cluster/nodes.ts';
import { keyOf, nameIn } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import {
  askedName,
  hopsOf,
  ipOf,
  isPing,
  isResolved,
  mainOf,
  onwardOf,
  portOf,
  questionOf,
} from '../../../read-cluster/traced-requests.ts';
import { formatSpan, formatVirtual, translate } from '../../i18n/index.ts';
import { nameParts, shortPodName } from '../../../read-cluster/pod-names.ts';
import type { Tone } from '../../ui/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import type { Journey, Peer, Station, Step, Table } from './model.ts';
import { Past } from './past.ts';
import { outcomeOf, senderOf, titleOf } from './requests.ts';
import { missingPart } from './routers.ts';
import { endpointRows, namesTable, policyTable, routesTable, rulesTable } from './tables.ts';

const SERVICE_NETWORK = /^10\.(9[6-9]|10\d|11[01])\./;
const POD_NETWORK = /^10\.(24[4-9]|25[0-5])\./;
const PRIVATE_NETWORK = /^(10|192\.168|172\.(1[6-9]|2\d|3[01])|203\.0\.113)\./;
const DNS_PORT = '53';
const MAX_PEERS = 2;

const isRelayed = ({ from }: PacketHop): boolean => from.endsWith('/kube-proxy');
const targetOf = ({ hops, asked }: FollowedPacket): string => hops.at(-1)?.chosen ?? hops.at(-1)?.asked ?? asked;

class JourneyBuilder {
  readonly stations: Station[] = [];
  readonly steps: Step[] = [];
  /** Set once the packet has stopped. Later stations are only where it was going. */
  end: Station | undefined;
  isLost = false;
  private readonly t = translate('networkView');
  private readonly past: Past;
  private readonly snapshot: Snapshot;

  constructor(past: Past, snapshot: Snapshot) {
    this.past = past;
    this.snapshot = snapshot;
  }

  begin(request: FollowedRequest): void {
    const { t } = this;
    const { by, names, packet } = request;
    const { hops } = mainOf(request);
    const [first] = hops;
    const kind = by === 'users' ? 'users' : by.startsWith('pods/') ? 'pod' : 'terminal';
    const node = by.startsWith('nodes/') ? nameIn(by) : kind === 'pod' ? first?.machine : undefined;
    const pod = kind === 'pod' ? this.past.object(by) : undefined;
    // A load balancer or a node port says enough about where a request comes from.
    const isObvious = !node && hops.some(({ machine, rules }) => machine === 'cloud' || rules?.isNodePort);
    const isInside = isServiceIp(packet?.asked ?? '');
    const address = node ? (first?.source ?? '') : isInside && by === 'users' ? t('inside') : '';
    const client = this.add({ kind, label: senderOf(request), address, node, pod });
    const sender = by === 'users' ? (isInside ? 'clientSends' : 'usersSend') : isInside ? 'youTunnel' : 'youSend';
    const sends = node ? t('step.sends', { who: client.label }) : t(`step.${sender}`);
    if (packet && names.length === 0 && !isObvious) this.step(client, sends, packet.asked);
    this.send(request, client);
  }

  private add(station: Omit<Station, 'tables'>): Station {
    const own = station.pod;
    const namesakes = this.stations.filter(
      ({ pod }) =>
        own &&
        pod &&
        nameParts(pod).workload === nameParts(own).workload &&
        pod.object.metadata.namespace !== own.object.metadata.namespace,
    );
    for (const other of namesakes) other.showsNamespace = true;
    this.stations.push({ ...station, showsNamespace: namesakes.length > 0, tables: [] });
    return this.stations.at(-1)!;
  }

  private step(station: Station, text: string, destination: string, tone?: Tone, at: Step['at'] = station): void {
    if (this.end) return;
    this.steps.push({ at, station, text, destination, tone });
  }

  /** Adds the step where the request ends. */
  private stop(station: Station, text: string, destination: string, tone: Tone, at: Step['at'] = station): void {
    this.step(station, text, destination, tone, at);
    this.end ??= station;
  }

  private send(request: FollowedRequest, client: Station, isForwarded = false): void {
    const packet = mainOf(request);
    if (request.names.length > 0 && !isForwarded) this.lookUp(request, client);
    this.checkPolicies(packet, 'egress', client, client);
    for (const [at, hop] of packet.hops.entries()) {
      if (hop.machine === 'cloud' && !hop.isUnrouted && (hop.chosen ?? packet.outcome === 'timeout')) {
        if (!this.balance(hop)) return;
      } else if (this.isNode(hop.machine) && !isRelayed(hop) && !this.applyRules(hop, packet.hops[at + 1], packet))
        return;
    }
    const server = this.serverAt(targetOf(packet), packet);
    this.checkPolicies(packet, 'ingress', server, client);
    if (!this.end) this.respond(request, server);
  }

  private isNode(machine: string): boolean {
    return (this.past.machine(machine)?.role ?? 'outside') !== 'outside';
  }

  private lookUp(request: FollowedRequest, client: Station): void {
    const { names, packet } = request;
    const answer = names.find(isResolved) ?? names[0]!;
    const table = namesTable(names, packet && this.past.podAt(ipOf(targetOf(answer))));
    client.tables.push(table);
    const values = { who: client.label, name: askedName(request), address: packet ? ipOf(packet.asked) : '' };
    const key = packet ? 'lookup' : table.rows.length > 1 ? 'searches' : 'asks';
    this.step(client, this.t(`step.${key}`, values), answer.asked, undefined, table);
  }

  /** Returns whether the packet went on. */
  private balance({ asked, chosen }: PacketHop): boolean {
    const balancer = this.add({ kind: 'balancer', label: this.t('balancer'), address: ipOf(asked) });
    if (chosen)
      this.step(balancer, this.t('step.balancer', { node: this.past.nodeAt(ipOf(chosen)) ?? ipOf(chosen) }), asked);
    else this.stop(balancer, this.t('step.notBalanced'), asked, 'bad');
    return chosen !== undefined;
  }

  /** Returns whether the packet went on. */
  private applyRules(hop: PacketHop, next: PacketHop | undefined, packet: FollowedPacket): boolean {
    const { t, past } = this;
    const { machine: node, rules, asked } = hop;
    if (!rules) return SERVICE_NETWORK.test(ipOf(asked)) ? this.matchNothing(hop) : true;
    const service = nameIn(rules.service);
    const address = `:${portOf(asked)}`;
    if (rules.isNodePort)
      this.step(
        this.add({ kind: 'port', label: t('nodePort'), address, node }),
        t('step.nodePort', { node, service }),
        asked,
      );
    const isUserspace = rules.mode === 'userspace';
    const chosen = isUserspace ? next?.asked : hop.chosen;
    const rows = endpointRows(past, rules, chosen);
    const heading = `${service} ${rules.isNodePort ? address : asked}`;
    const table = rulesTable(node, rules.mode, { heading, rows, omitted: Math.max(0, rules.count - rows.length) });
    const station = this.add({ kind: 'rules', label: table.title, address: asked, node, rules: table });
    const values = { node, service, count: rules.count, address: ipOf(chosen ?? '') };
    if (chosen) {
      const isStale = rows.some(({ isMarked, isStruck }) => isMarked && isStruck);
      const key = isStale ? 'stale' : isUserspace ? 'relayed' : rules.count > 1 ? 'endpoint' : 'onlyEndpoint';
      this.step(station, t(`step.${key}`, values), chosen, isStale ? 'bad' : undefined);
    } else if (isUserspace && !packet.outcome) this.stop(station, t('step.waiting'), asked, 'wait');
    else {
      const rejected = past.endpoints(rules.service)?.length ? 'staleRejected' : 'rejected';
      const key = rules.count > 0 ? 'notRelayed' : hop.rule === 'drop' ? 'dropped' : rejected;
      this.stop(station, t(`step.${key}`, values), asked, 'bad');
    }
    return chosen !== undefined;
  }

  private matchNothing({ machine: node, asked }: PacketHop): false {
    const { t } = this;
    const service = this.past.all('services').find(({ object }) => object['spec']?.clusterIP === ipOf(asked))?.object;
    const port = portOf(asked);
    const hasPort = ((service?.['spec']?.ports ?? []) as { port: number }[]).some((one) => one.port === Number(port));
    const rows = [{ text: t('rules.none'), tone: 'bad', isMarked: true } as const];
    const rules = rulesTable(node, undefined, { heading: asked, rows });
    const station = this.add({ kind: 'rules', label: rules.title, address: asked, node, rules });
    const key = service
      ? hasPort || isPing({ asked })
        ? 'noRule'
        : 'wrongPort'
      : port === DNS_PORT
        ? 'noDns'
        : 'noRule';
    this.stop(station, t(`step.${key}`, { node, port, service: service?.metadata.name ?? '' }), asked, 'bad');
    return false;
  }

  private serverAt(address: string, { hops, outcome }: FollowedPacket): Station {
    const { t, past } = this;
    const ip = ipOf(address);
    const pod = past.podAt(ip, Number(portOf(address)));
    if (pod)
      return this.add({ kind: 'pod', label: shortPodName(nameIn(keyOf(pod))), address, node: nodeNameOf(pod), pod });
    const machine = past.nodeAt(ip);
    if (machine) return this.add({ kind: 'port', label: t('port'), address: `:${portOf(address)}`, node: machine });
    if (!PRIVATE_NETWORK.test(ip)) return this.add({ kind: 'internet', label: t('internet'), address });
    // The page doesn't have the pods of a large cluster, or a pod whose address the API doesn't have yet.
    const isThere =
      outcome === 'open' || outcome === 'refused' || hops.some(({ stopped }) => stopped?.direction === 'ingress');
    if (!isThere && POD_NETWORK.test(ip) && !this.snapshot.largeCluster.exists)
      return this.add({ kind: 'nobody', label: t('noPod'), address });
    const node = isThere && POD_NETWORK.test(ip) ? hops.at(-1)?.machine : undefined;
    const known = portOf(address) === DNS_PORT && !node ? 'upstream' : 'address';
    return this.add({ kind: 'host', label: t(isThere ? known : 'unknownHost'), address, node });
  }

  private checkPolicies(
    packet: FollowedPacket,
    direction: PacketRefusal['direction'],
    own: Station,
    client: Station,
  ): void {
    const { past } = this;
    const isOurs = (one: PacketRefusal | undefined): boolean => one?.direction === direction;
    // TCP retransmits, so a packet that was dropped at first may have passed later.
    const blocked = packet.outcome === 'open' ? undefined : packet.hops.map(({ stopped }) => stopped).find(isOurs);
    const verdict = blocked ?? packet.hops.flatMap(({ allowed = [] }) => allowed).find(isOurs);
    const isEnforced = arePoliciesEnforced(this.snapshot.world, this.snapshot.topology);
    const tables = past
      .all('networkpolicies')
      .filter((policy) => own.pod && selects(policy, own.pod) && !own.tables.some(({ key }) => key === keyOf(policy)))
      .filter(({ object }) => !isEnforced || verdict?.policies.includes(object.metadata.name!))
      .map((policy) => policyTable(policy, isEnforced));
    own.tables.push(...tables);
    if (!verdict) return;
    own.fence = { ...own.fence, [direction]: blocked ? 'blocked' : 'allowed' };
    const destination = targetOf(packet);
    const values = { policies: verdict.policies.join(', '), pod: shortPodName(nameIn(verdict.pod)), who: client.label };
    const side = direction === 'ingress' ? 'In' : 'Out';
    const key = side === 'Out' && portOf(destination) === DNS_PORT ? 'Dns' : side;
    if (blocked) this.stop(own, this.t(`step.blocked${key}`, values), destination, 'bad', tables[0]);
    else this.step(own, this.t(`step.allowed${side}`, values), destination, undefined, tables[0]);
  }

  private respond(request: FollowedRequest, server: Station): void {
    const { t } = this;
    const packet = mainOf(request);
    const { outcome, status, hops, tookUs = 0 } = packet;
    const address = targetOf(packet);
    const who = server.kind === 'pod' ? server.label : (server.node ?? ipOf(address));
    const values = {
      who,
      port: portOf(address),
      time: formatSpan(tookUs),
      address: ipOf(address),
      node: server.node ?? '',
    };
    const stop = (text: string, tone: Tone): void => this.stop(server, text, address, tone);
    if (hops.at(-1)?.route ?? onwardOf(packet)) return this.proxy(packet, server);
    if (!outcome) return stop(t('step.waiting'), 'wait');
    if (outcome === 'refused' && isPing(packet)) return stop(t('step.replies', values), 'ok');
    if (outcome === 'refused') return stop(t('step.refused', values), 'bad');
    if (outcome !== 'open') {
      const isDead = this.past.machine(server.node ?? '')?.powered === false;
      const isUnrouted = hops.some((hop) => hop.isUnrouted);
      this.isLost = hops.at(-1)?.machine !== server.node;
      const key = isDead ? 'dead' : server.kind === 'nobody' ? 'nobody' : isUnrouted ? 'unrouted' : 'silent';
      return stop(t(`step.${key}`, values), 'bad');
    }
    if (status !== undefined) return stop(t('step.responds', { ...values, status }), status < 400 ? 'ok' : 'bad');
    if (request.packet) return stop(t('step.accepts', values), 'ok');
    if (!isResolved(packet)) return stop(t('step.unknown'), 'bad');
    stop(t('step.found', { name: questionOf(packet), address: packet.found!.slice(0, 3).join(', ') }), 'ok');
  }

  /** Follows a request through a server that routes it or makes another in order to respond. */
  private proxy(packet: FollowedPacket, server: Station): void {
    const { t } = this;
    const { route } = packet.hops.at(-1)!;
    const { status } = packet;
    const onward = onwardOf(packet);
    const rule = route?.rules[route.matched];
    const host = route?.rules.some((one) => one.host !== '') ? ipOf(packet.host ?? packet.asked) : '';
    const path = host + packet.path;
    const table: Table | undefined = route && routesTable(route, path);
    if (table) server.tables.push(table);
    const values = {
      who: server.label,
      rule: rule ? rule.host + rule.path : '',
      service: nameIn(rule?.service ?? ''),
      path,
      kind: route?.kind ?? '',
      status: status ?? 0,
    };
    if (onward) {
      const isForwarded = portOf(packet.asked) === DNS_PORT;
      const key = route ? 'routed' : isForwarded ? 'forwards' : 'onward';
      const text = t(`step.${key}`, { ...values, name: questionOf(packet) });
      this.step(server, text, mainOf(onward).asked, undefined, table);
      this.send(onward, server, isForwarded);
      const last = this.steps.pop()!;
      const isOwnStatus = status !== undefined && status !== mainOf(onward).status;
      this.steps.push(isOwnStatus ? { ...last, text: `${last.text} ${t('step.gatewayError', values)}` } : last);
    } else if (status === undefined) this.stop(server, t('step.waiting'), server.address, 'wait');
    else {
      const missing = rule && status >= 500 ? missingPart(this.snapshot.world, this.past, rule) : undefined;
      const key = missing ?? (rule ? (status === 503 ? 'noBackend' : 'ownResponse') : 'notRouted');
      this.stop(server, t(`step.${key}`, values), server.address, status < 400 ? 'ok' : 'bad', table);
    }
  }
}

export function journeyOf(request: FollowedRequest, snapshot: Snapshot): Journey {
  const { askedUs } = mainOf(request);
  const builder = new JourneyBuilder(new Past(snapshot.world, askedUs, snapshot.atUs), snapshot);
  builder.begin(request);
  const { stations, steps, end = stations.at(-1)!, isLost } = builder;
  const time = formatVirtual(askedUs).replace(/^00:|\.\d+$/g, '');
  const origin = translate('networkView')('from', { who: senderOf(request), time });
  return { title: titleOf(request), origin, outcome: outcomeOf(request), stations, steps, end, isLost };
}

/** What the same policies did to the latest requests of other pods. */
export function peersOf({ stations }: Journey, recent: readonly FollowedRequest[], { world }: Snapshot): Peer[] {
  const to = stations.findLast(({ fence, pod }) => pod && fence?.ingress);
  if (!to) return [];
  const policies = to.tables.flatMap(({ key }) => world.object(key ?? '') ?? []);
  const peers = new Map<string, Peer>();
  for (const request of recent.toSorted((a, b) => b.id - a.id)) {
    const pod = world.object(request.by);
    if (!pod?.pod || peers.has(request.by) || stations.some((one) => one.pod && keyOf(one.pod) === request.by))
      continue;
    const isHere = (one: PacketRefusal | undefined): boolean =>
      one?.direction === 'ingress' && `pods/${one.pod}` === keyOf(to.pod!);
    const hop = hopsOf(request).find(({ stopped, allowed = [] }) => [stopped, ...allowed].some(isHere));
    if (hop && policies.length > 0) peers.set(request.by, { pod, to, isAllowed: !isHere(hop.stopped) });
  }
  return [...peers.values()].slice(0, MAX_PEERS);
}
