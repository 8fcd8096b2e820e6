import type { DetailsOf, InspectionOf } from '../../../protocol/insides/index.ts';
import type { Actor, Machine, Process, Program } from '../../engine/index.ts';
import type { TrafficMinute, TallyRecord } from '../../../protocol/insides/traffic.ts';
import type { FollowedRequest } from '../../../protocol/insides/packets.ts';
import { packetLogOf } from '../../linux/index.ts';
import { recentRequests } from './recent.ts';
import type { Gate } from './router.ts';
import { RequestStream, type TrafficTarget } from './stream.ts';

/** A message to the `traffic` service. */
export type TrafficOrder = (TrafficTarget & { readonly requestsPerSecond: number }) | TrafficEnd;

/** Stops the traffic to a Service, or only to one of its ports if `port` is set. */
export interface TrafficEnd {
  readonly requestsPerSecond: 0;
  readonly service: string;
  readonly port: number | undefined;
  /** Stops only the traffic with this Host header. Undefined stops all of it. */
  readonly host: string | undefined;
}

const isEnd = (order: TrafficOrder): order is TrafficEnd => order.requestsPerSecond === 0;

const isMeant = (target: TrafficTarget, { service, port, host }: TrafficEnd): boolean =>
  target.service === service && (port ?? target.port) === target.port && (host ?? target.host) === target.host;

/** The period in which requests are counted by the minute. `ready` measures the cluster at the end of each minute. */
export interface MinuteReport {
  readonly fromUs: number;
  readonly toUs: number;
  readonly ready: () => Pick<TrafficMinute, 'pods' | 'millicores' | 'machines'>;
}

const MINUTE_US = 60_000_000;

/** The connection between the end users and the cluster. */
export interface Visits {
  /** The machines through which requests can enter, in order. More may be added later. */
  readonly gates: Machine[];
  /** Returns the entry point of the cloud's load balancers. Undefined if there is no cloud. */
  readonly balancers: (() => Gate) | undefined;
  /** Set this before the program starts to get `minutes` in its inspection. */
  report: MinuteReport | undefined;
  /** Called for each second in which requests ended. It's for observers and must not affect the simulation. */
  onSecond: ((second: TallyRecord) => void) | undefined;
}

/**
 * Simulates the end users. They reach a load balancer, or node ports at the nodes' addresses. From there, kube-proxy's
 * rules apply. Differs: traffic to a ClusterIP stands for clients inside the cluster, but it comes from no pod, so
 * NetworkPolicies and logs see an address outside the pod network.
 */
export function trafficProgram(visits: Visits): Program {
  return function* (self: Actor): Process<void> {
    const streams = new Map<string, RequestStream>();
    const minutes: TrafficMinute[] = [];
    const tell = (second: TallyRecord): void => visits.onSecond?.(second);
    self.inspect = (): InspectionOf<'traffic'> => ({
      streams: [...streams.values()].map((stream) => stream.inspect()),
      ...(visits.report ? { minutes: [...minutes] } : {}),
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
    const { report } = visits;
    if (!report || self.engine.nowUs > report.fromUs) return;
    yield report.fromUs - self.engine.nowUs;
    let before = totalOf(streams.values());
    while (self.engine.nowUs < report.toUs) {
      yield MINUTE_US;
      const now = totalOf(streams.values());
      minutes.push({ answered: now.answered - before.answered, failed: now.failed - before.failed, ...report.ready() });
      before = now;
      self.touch();
    }
  };
}

/** Returns the traced requests for a topic; see `TrafficDetails`. */
function requestsOf(all: readonly FollowedRequest[], topic: string): readonly FollowedRequest[] {
  const key = topic.slice(topic.indexOf('/') + 1);
  if (topic.startsWith('recent/')) return recentRequests(all, Number(key));
  if (topic.startsWith('packet/')) return all.filter(({ id }) => id === Number(key));
  return all.filter(({ by, service }) => (topic.startsWith('services/') ? service === key : by === topic));
}

function totalOf(streams: Iterable<RequestStream>): Pick<TrafficMinute, 'answered' | 'failed'> {
  const total = { answered: 0, failed: 0 };
  for (const stream of streams) {
    const { answered, failed, refused, lost } = stream.inspect();
    total.answered += answered;
    total.failed += failed + refused + lost;
  }
  return total;
}
