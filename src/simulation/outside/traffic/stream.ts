import type { PacketAnswer } from '../../contracts/programs.ts';
import { type Actor, isNetworkFailure, type NetworkFailure, type Process } from '../../engine/index.ts';
import { followed, hostAddress, methodOf, packetLogOf, type PacketTrail } from '../../linux/index.ts';
import type { RequestRecord, TallyRecord, TrafficStreamInspection } from '../../../protocol/insides/traffic.ts';
import type { Visits } from './program.ts';
import { type Gate, Router } from './router.ts';
import { type Outcome, SLOW_US, Tally } from './tally.ts';

/** How a Service is reached: at a node port, or at its cluster IP through any node. */
export interface TrafficTarget {
  /** `namespace/name`. */
  readonly service: string;
  readonly port: number;
  readonly clusterIP: string;
  /** The address of its load balancer, which is used if there is one. */
  readonly balancer?: string;
  /** 0 if the Service has no node port. */
  readonly nodePort: number;
  readonly path: string;
  /** The Host header. Undefined if users connect by address. */
  readonly host: string | undefined;
  /** Whether a node port forwards only to pods on that node (externalTrafficPolicy Local). */
  readonly localOnly: boolean;
  /** The new addresses, if the Service was deleted and created again with this port. */
  readonly recreated: () => TrafficTarget | undefined;
}

/** Up to this many requests per second, each request has its own packet. */
const MOST_SINGLE = 30;
/**
 * At higher rates, this many packets per second each represent several requests, so that a million cost the same as
 * ten.
 */
const PACKETS_PER_SECOND = 10;
const SECOND_US = 1_000_000;
const HTTPS = 443;
/**
 * How long a user waits for a response. It's long enough for a busy, slow shop to still serve them. A machine reports
 * an unreachable peer sooner, after 3 s.
 */
const PATIENCE_US = 10_000_000;
/** The users' User-Agent header. */
const BROWSER = 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0';
/** The number of distinct user addresses. They're in a documentation range from RFC 5737. */
const USERS = 200;

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };
type Reply = PacketAnswer | { readonly outcome: 'timeout' } | NetworkFailure;

/** An even stream of requests to one port of one Service. Requests don't wait for each other. */
export class RequestStream {
  requestsPerSecond = 0;
  /** The current target. It's replaced when traffic is requested again, with freshly resolved addresses. */
  target: TrafficTarget;
  private readonly tally = new Tally();
  private readonly sinceUs: number;
  /** The Service's key. The trace keeps one for every packet, so they share this string. */
  private readonly about: string;
  private sent = 0;
  /** The packets that haven't ended. */
  private readonly open = new Set<{ readonly askedUs: number; readonly requests: number }>();
  private running = false;
  private readonly self: Actor;
  private readonly router: Router;
  private readonly visits: Visits;
  private readonly onSecond: (second: TallyRecord) => void;

  constructor(self: Actor, target: TrafficTarget, visits: Visits, onSecond: (second: TallyRecord) => void) {
    this.self = self;
    this.target = target;
    this.about = `services/${target.service}`;
    this.visits = visits;
    this.router = new Router(self, visits.gates);
    this.onSecond = onSecond;
    this.sinceUs = self.engine.nowUs;
  }

  /** Sets the request rate. The requests are traced back to the command that set it. */
  setRate(requestsPerSecond: number): void {
    this.requestsPerSecond = requestsPerSecond;
    if (this.running || requestsPerSecond === 0) return;
    this.running = true;
    this.self.spawn(this.run());
  }

  inspect(): TrafficStreamInspection {
    const { service, port, path, host, balancer, nodePort } = this.target;
    return {
      service,
      port,
      path,
      ...(host ? { host } : {}),
      via: balancer ? 'LoadBalancer' : nodePort > 0 ? 'NodePort' : 'ClusterIP',
      requestsPerSecond: this.requestsPerSecond,
      sinceUs: this.sinceUs,
      ...this.tally.inspect(),
    };
  }

  /** Runs second by second, until the rate is 0 and all requests have ended. */
  private *run(): Process<void> {
    for (let quietUs = 0; quietUs <= PATIENCE_US;) {
      if (this.requestsPerSecond > 0) quietUs = 0;
      else quietUs += SECOND_US;
      this.target = this.target.recreated() ?? this.target;
      const rate = this.requestsPerSecond;
      yield* this.second(rate);
      this.closeSecond(rate);
    }
    this.running = false;
  }

  private closeSecond(sent: number): void {
    const { service, port } = this.target;
    const record = this.tally.record();
    const atUs = this.self.engine.nowUs;
    const waiting = [...this.open].reduce((sum, one) => sum + (atUs - one.askedUs > SLOW_US ? one.requests : 0), 0);
    if (record) this.onSecond({ atUs, service, port, sent, ...(waiting > 0 && { waiting }), ...record });
    if (this.tally.close()) this.self.touch();
  }

  private *second(rate: number): Process<void> {
    const packets = rate <= MOST_SINGLE ? rate : PACKETS_PER_SECOND;
    if (packets === 0) yield SECOND_US;
    for (let i = 0; i < packets; i++) {
      this.self.spawn(this.ask(Math.floor(((i + 1) * rate) / packets) - Math.floor((i * rate) / packets)));
      yield Math.floor(((i + 1) * SECOND_US) / packets) - Math.floor((i * SECOND_US) / packets);
    }
  }

  private *ask(requests: number): Process<void> {
    const { engine } = this.self;
    const askedUs = engine.nowUs;
    const turn = this.sent++;
    const gate = this.target.balancer ? this.visits.balancers!() : this.router.gateFor(turn, this.target);
    const first = engine.trace.next;
    const trail: PacketTrail = { hops: [] };
    const packet = { askedUs, requests };
    this.open.add(packet);
    const reply = yield* gate ? this.send(requests, turn, gate, trail) : nobodyThere();
    this.open.delete(packet);
    const status = 'outcome' in reply && reply.outcome === 'open' ? reply.http?.status : undefined;
    const request: Writable<RequestRecord> = {
      askedUs,
      tookUs: engine.nowUs - askedUs,
      outcome: outcomeOf(reply),
      // Uses the response's span, whose causes cover the whole path, or else the span of the packet that was sent.
      span: gate ? Math.max(first, engine.span) : 0,
      entered: trail.entered ?? gate?.machine.name ?? '',
    };
    if (trail.rule !== undefined) request.rule = trail.rule;
    if (trail.ip !== undefined) request.ip = trail.ip;
    if (trail.stopped) request.stopped = true;
    if (trail.request) request.request = trail.request.id;
    if (status !== undefined) request.status = status;
    if (this.tally.add(request, requests) && trail.request) packetLogOf(engine).keep(trail.request);
  }

  private send(requests: number, turn: number, gate: Gate, trail: PacketTrail): Process<Reply> {
    const { service, port, clusterIP, balancer, path, host } = this.target;
    const nodePort = balancer ? 0 : this.target.nodePort;
    const packet = {
      ip: nodePort > 0 ? hostAddress(gate.machine.name) : (balancer ?? clusterIP),
      port: nodePort > 0 ? nodePort : port,
      protocol: 'HTTP',
      path,
      source: `198.51.100.${1 + (turn % USERS)}`,
      agent: BROWSER,
      forwarded: true,
      trail,
      ...(host ? { host } : {}),
      ...(port === HTTPS ? { secure: true } : {}),
      ...(requests > 1 ? { requests, turn } : {}),
    };
    const { engine } = this.self;
    const sending = engine.network.call<Reply>(this.self, gate.kernel, 'packet', methodOf(packet), packet, {
      kind: 'packet',
      about: this.about,
      timeoutUs: PATIENCE_US,
    });
    return followed(engine, { by: 'users', service }, packet, sending);
  }
}

function* nobodyThere(): Process<Reply> {
  yield PATIENCE_US;
  return { outcome: 'timeout' };
}

function outcomeOf(reply: Reply): Outcome {
  if (isNetworkFailure(reply)) return 'lost';
  if (reply.outcome !== 'open') return reply.outcome === 'refused' ? 'refused' : 'lost';
  return (reply.http?.status ?? 200) < 400 ? 'answered' : 'failed';
}
