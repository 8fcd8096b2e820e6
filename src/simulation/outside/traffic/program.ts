import type { DetailsOf, InspectionOf } from '../../../protocol/insides/index.ts';
import type { Actor, Machine, Process, Program } from '../../engine/index.ts';
import type { StormMinute, TallyRecord } from '../../../protocol/insides/traffic.ts';
import type { FollowedRequest } from '../../../protocol/insides/packets.ts';
import { packetLogOf } from '../../linux/index.ts';
import type { Gate } from './router.ts';
import { RequestStream, type TrafficTarget } from './stream.ts';

/** Told as service `traffic`. */
export type TrafficOrder = (TrafficTarget & { readonly requestsPerSecond: number }) | TrafficEnd;

/** The users of that Service have seen enough; of one of its ports, when it is named. */
export interface TrafficEnd {
  readonly requestsPerSecond: 0;
  readonly service: string;
  readonly port: number | undefined;
  /** Of those who know this name only; undefined: of all. */
  readonly host: string | undefined;
}

const isEnd = (order: TrafficOrder): order is TrafficEnd => order.requestsPerSecond === 0;

const isMeant = (target: TrafficTarget, { service, port, host }: TrafficEnd): boolean =>
  target.service === service && (port ?? target.port) === target.port && (host ?? target.host) === target.host;

/** When to count, and what stands ready at that moment. */
export interface StormBook {
  readonly fromUs: number;
  readonly toUs: number;
  readonly ready: () => Pick<StormMinute, 'pods' | 'millicores' | 'machines'>;
}

const MINUTE_US = 60_000_000;

/** What lies between the users and the cluster. */
export interface Visits {
  /** The machines by which they can come in, in order; more may join them. */
  readonly gates: Machine[];
  /** Where a cloud's load balancers stand; undefined: there is no cloud. */
  readonly balancers: (() => Gate) | undefined;
  /** Counts a storm's minutes; undefined: there is none. */
  storm: StormBook | undefined;
  /** Told of each second in which requests ended, for who looks on: must not touch the simulation. */
  onSecond: ((second: TallyRecord) => void) | undefined;
}

/**
 * The end users, outside the cluster. They reach node ports at the nodes' addresses, and a Service's own address over a route that leads to the nodes, as
 * `minikube tunnel` makes it; from there kube-proxy's rules decide.
 */
export function trafficProgram(visits: Visits): Program {
  return function* (self: Actor): Process<void> {
    const streams = new Map<string, RequestStream>();
    const minutes: StormMinute[] = [];
    const tell = (second: TallyRecord): void => visits.onSecond?.(second);
    self.inspect = (): InspectionOf<'traffic'> => ({
      streams: [...streams.values()].map((stream) => stream.inspect()),
      ...(visits.storm ? { minutes: [...minutes] } : {}),
    });
    self.details = (topic): DetailsOf<'traffic'> | undefined => requestsOf(packetLogOf(self.engine).all, topic);
    self.serve('traffic', function* (body) {
      const order = body as TrafficOrder;
      const key = `${order.service}:${order.port}/${order.host ?? ''}`;
      if (isEnd(order)) {
        for (const stream of streams.values()) if (isMeant(stream.target, order)) stream.setRate(0);
      } else {
        const { requestsPerSecond, ...target } = order;
        const stream = streams.get(key) ?? new RequestStream(self, target, visits, tell);
        streams.set(key, stream);
        stream.target = target;
        stream.setRate(requestsPerSecond);
      }
      self.touch();
    });
    const { storm } = visits;
    if (!storm || self.engine.nowUs > storm.fromUs) return;
    yield storm.fromUs - self.engine.nowUs;
    let before = totalOf(streams.values());
    while (self.engine.nowUs < storm.toUs) {
      yield MINUTE_US;
      const now = totalOf(streams.values());
      minutes.push({ answered: now.answered - before.answered, failed: now.failed - before.failed, ...storm.ready() });
      before = now;
      self.touch();
    }
  };
}

/** What is remembered of the ways of requests: see `TrafficDetails`. */
function requestsOf(all: readonly FollowedRequest[], topic: string): readonly FollowedRequest[] {
  const key = topic.slice(topic.indexOf('/') + 1);
  if (topic.startsWith('packet/')) return all.filter(({ id }) => id === Number(key));
  return all.filter(({ by, service }) => (topic.startsWith('services/') ? service === key : by === topic));
}

function totalOf(streams: Iterable<RequestStream>): Pick<StormMinute, 'answered' | 'failed'> {
  const total = { answered: 0, failed: 0 };
  for (const stream of streams) {
    const { answered, failed, refused, lost } = stream.inspect();
    total.answered += answered;
    total.failed += failed + refused + lost;
  }
  return total;
}
