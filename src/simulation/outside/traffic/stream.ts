import type { PacketAnswer } from '../../contracts/programs.ts';
import { type Actor, isNetworkFailure, type NetworkFailure, type Process } from '../../engine/index.ts';
import { followed, hostAddress, methodOf, packetLogOf, type PacketTrail } from '../../linux/index.ts';
import type { RequestRecord, TallyRecord, TrafficStreamInspection } from '../../../protocol/insides/traffic.ts';
import type { Visits } from './program.ts';
import { type Gate, Router } from './router.ts';
import { type Outcome, Tally } from './tally.ts';

/** Where a Service is reached: at a port of every node, or at its own address over any node. */
export interface TrafficTarget {
  /** `namespace/name`. */
  readonly service: string;
  readonly port: number;
  readonly clusterIP: string;
  /** The address of its load balancer, which is asked when there is one. */
  readonly balancer?: string;
  /** 0: none. */
  readonly nodePort: number;
  readonly path: string;
  /** The name that users know; undefined: they ask by address. */
  readonly host: string | undefined;
  /** Its port of a node leads to pods on that node only (externalTrafficPolicy Local). */
  readonly localOnly: boolean;
  /** The new addresses, if the Service was deleted and created again with this port. */
  readonly recreated: () => TrafficTarget | undefined;
}

/** Up to so many requests a second each has a packet of its own. */
const MOST_SINGLE = 30;
/** Of more requests than that, each of so many packets a second stands for several, so that a million cost what ten do. */
const PACKETS_PER_SECOND = 10;
const SECOND_US = 1_000_000;
const HTTPS = 443;
/** How long somebody looks at a blank page before they give up: a busy shop that is slow still serves them. After 3 s a machine says that another one does not answer. */
const PATIENCE_US = 10_000_000;
/** What the users' browsers say of themselves. */
const BROWSER = 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0';
/** Addresses for documentation, RFC 5737: so many users there are. */
const USERS = 200;

type Reply = PacketAnswer | { readonly outcome: 'timeout' } | NetworkFailure;

/** People who ask one port of one Service so many times a second, evenly. None waits for another. */
export class RequestStream {
  requestsPerSecond = 0;
  /** Who asks anew has looked the addresses up anew. */
  target: TrafficTarget;
  private readonly tally = new Tally();
  private readonly sinceUs: number;
  private sent = 0;
  private running = false;
  private readonly self: Actor;
  private readonly router: Router;
  private readonly visits: Visits;
  private readonly onSecond: (second: TallyRecord) => void;

  constructor(self: Actor, target: TrafficTarget, visits: Visits, onSecond: (second: TallyRecord) => void) {
    this.self = self;
    this.target = target;
    this.visits = visits;
    this.router = new Router(self, visits.gates);
    this.onSecond = onSecond;
    this.sinceUs = self.engine.nowUs;
  }

  /** Asks so often from now on. The requests are traced back to who said so. */
  setRate(requestsPerSecond: number): void {
    this.requestsPerSecond = requestsPerSecond;
    if (this.running || requestsPerSecond === 0) return;
    this.running = true;
    this.self.spawn(this.run());
  }

  inspect(): TrafficStreamInspection {
    const { service, port, path, host } = this.target;
    return {
      service,
      port,
      path,
      ...(host ? { host } : {}),
      requestsPerSecond: this.requestsPerSecond,
      sinceUs: this.sinceUs,
      ...this.tally.inspect(),
    };
  }

  /** Second by second, until nobody asks and nothing can come back any more. */
  private *run(): Process<void> {
    for (let quietUs = 0; quietUs <= PATIENCE_US;) {
      if (this.requestsPerSecond > 0) quietUs = 0;
      else quietUs += SECOND_US;
      this.target = this.target.recreated() ?? this.target;
      yield* this.second(this.requestsPerSecond);
      this.closeSecond();
    }
    this.running = false;
  }

  private closeSecond(): void {
    const { service, port } = this.target;
    const record = this.tally.record();
    if (record) this.onSecond({ atUs: this.self.engine.nowUs, service, port, ...record });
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
    const reply = yield* gate ? this.send(requests, turn, gate, trail) : nobodyThere();
    const status = 'outcome' in reply && reply.outcome === 'open' ? reply.http?.status : undefined;
    const { hops: _, request: followedRequest, ...way } = trail;
    const request: RequestRecord = {
      askedUs,
      tookUs: engine.nowUs - askedUs,
      outcome: outcomeOf(reply),
      // What came back is caused by all of its way; where nothing did, there is what was sent.
      span: gate ? Math.max(first, engine.span) : 0,
      entered: gate?.machine.name ?? '',
      ...way,
      ...(followedRequest ? { request: followedRequest.id } : {}),
      ...(status === undefined ? {} : { status }),
    };
    if (this.tally.add(request, requests) && followedRequest) packetLogOf(engine).keep(followedRequest);
  }

  private *send(requests: number, turn: number, gate: Gate, trail: PacketTrail): Process<Reply> {
    const { service, port, clusterIP, balancer, path, host } = this.target;
    const nodePort = balancer ? 0 : this.target.nodePort;
    const packet = {
      ip: nodePort > 0 ? hostAddress(gate.machine.name) : (balancer ?? clusterIP),
      port: nodePort > 0 ? nodePort : port,
      protocol: 'HTTP',
      path,
      source: `198.51.100.${1 + (turn % USERS)}`,
      agent: BROWSER,
      ...(host ? { host } : {}),
      ...(port === HTTPS ? { secure: true } : {}),
      forwarded: true,
      trail,
      ...(requests > 1 ? { requests, turn } : {}),
    };
    const { engine } = this.self;
    const sending = engine.network.call<Reply>(this.self, gate.kernel, 'packet', methodOf(packet), packet, {
      kind: 'packet',
      about: `services/${service}`,
      timeoutUs: PATIENCE_US,
    });
    return yield* followed(engine, { by: 'users', service }, packet, sending);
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
