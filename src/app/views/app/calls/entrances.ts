import { type TrafficStreamInspection } from '../../../../protocol/index.ts';
import { splitObjectKey } from '../../../../read-cluster/objects.ts';
import { entriesOf, routeOf } from '../../../kit/traffic/entries.ts';
import { countOf, LATELY_US, responseTimesOf } from '../../../kit/traffic/response-times.ts';
import type { Snapshot } from '../../drawing/snapshot.ts';
import { USERS, type Edge, type Result } from './model.ts';
import { streamsIn } from '../../../state/queries/traffic.ts';

const OUTCOMES = { answered: 'ok', failed: 'status', refused: 'refused', lost: 'timeout' } as const;

/** Tallies are by Service, so a stream that shares its Service has only its own last second to go by. */
function resultOf({ tallies, atUs }: Snapshot, stream: TrafficStreamInspection, isShared: boolean): Result {
  const { service, port, last } = stream;
  const recent = tallies.between(atUs - LATELY_US, atUs).filter((one) => one.service === service && one.port === port);
  const answered = isShared ? last.answered : countOf(recent, 'answered');
  const failed = isShared ? last.failed + last.refused + last.lost : countOf(recent, 'failed');
  const example = recent.findLast((one) => one.failed > 0)?.example;
  if (failed === 0 || !example)
    return answered === 0
      ? { state: 'idle' }
      : { state: 'ok', tookUs: isShared ? last.latencyUs : responseTimesOf(recent).latencyUs };
  return {
    state: answered > 0 ? 'partial' : 'failing',
    outcome: responseTimesOf(recent).timesOut ? 'timeout' : OUTCOMES[example.outcome],
    status: example.status,
    policies: example.stopped && [],
    atUs: example.askedUs,
  };
}

/** The edges from the users and from each Ingress and Gateway. They end at a router or a Service, and can repeat. */
export function entranceEdges(snapshot: Snapshot): Edge[] {
  const streams = streamsIn(snapshot.world);
  const entries = entriesOf(snapshot.world);
  const routers = entries.filter(({ kind }) => kind !== 'LoadBalancer');
  const used = streams.flatMap((stream): Edge[] => {
    const { host, path, port } = stream;
    const key = `services/${stream.service}`;
    const isShared = streams.some((other) => other !== stream && other.service === stream.service);
    const address = host ? host + (path ?? '') : `${splitObjectKey(key).name}:${port}`;
    const edge = { ...resultOf(snapshot, stream, isShared), address };
    const routes = routeOf(routers, key, host, path);
    if (routes.length === 0)
      return [{ ...edge, from: USERS, to: routers.find(({ front }) => front === key)?.key ?? key }];
    const isForwarded = edge.state === 'ok' || edge.outcome === 'status' || edge.outcome === 'timeout';
    return routes.flatMap(({ entry, service }) => [
      { ...edge, from: USERS, to: entry },
      ...(isForwarded ? [{ ...edge, from: entry, to: service, caller: entry }] : []),
    ]);
  });
  const open = entries.map(({ key, address }): Edge => ({ from: USERS, to: key, address, state: 'idle' }));
  const routed = routers.flatMap(({ key, rules }) =>
    rules.map(({ host = '', path, service }): Edge => ({
      from: key,
      to: service,
      address: host + path,
      state: 'idle',
      caller: key,
    })),
  );
  return [...used, ...open, ...routed];
}
