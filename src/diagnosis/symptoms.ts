// Says whether the run showed requests or calls failing at a route, a Service or an address.
import type { ServicePort } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../protocol/collections.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import { type Cluster, type Stream } from './cluster.ts';
import { type Connection, connectionsIn, isFailed } from './connections.ts';
import type { Symptom } from './model.ts';
import { type Route, routesOf, targetsOf } from './routes.ts';

type Hop = Pick<Route, 'service' | 'port'>;

/** For each failing stream, its targets and the failing calls that follow from them. */
const failingPaths = memoized((cluster: Cluster) => {
  const failed = connectionsIn(cluster).filter(({ call }) => isFailed(call));
  return new Map(
    cluster.source.streams?.map((stream) => {
      const hops = new Set<Hop>(stream.fails ? targetsOf(cluster, stream) : []);
      for (const { service } of hops)
        for (const one of failed) if (service && one.program.workload.services.includes(service)) hops.add(one);
      return [stream, [...hops]];
    }),
  );
});

export function usersSymptom(
  cluster: Cluster,
  passes: (stream: Stream, hops: readonly Hop[]) => boolean,
): Symptom | undefined {
  const paths = [...failingPaths(cluster)];
  const failing = paths.filter(([stream, hops]) => stream.fails && passes(stream, hops));
  if (failing.length === 0) return undefined;
  return paths.every(([{ fails }]) => fails === 'all') ? 'requests' : 'someRequests';
}

export const routeSymptom = (cluster: Cluster, route: Route | KubeObject): Symptom | undefined =>
  usersSymptom(cluster, (stream) => routesOf(cluster, stream).some((one) => one === route || one.object === route));

/** A container that waits for the address, or exits with its name in the log. */
function waitingSymptom({ program: { trouble, isLasting, isReal }, host }: Connection): Symptom | undefined {
  return isReal && (!isLasting || trouble?.log.split(/[^\w.-]+/).includes(host)) ? trouble?.symptom : undefined;
}

export const connectionSymptom = (cluster: Cluster, connection: Connection): Symptom | undefined =>
  waitingSymptom(connection) ??
  usersSymptom(cluster, (_, hops) => hops.includes(connection)) ??
  (isFailed(connection.call) ? 'call' : undefined);

export function serviceSymptom(cluster: Cluster, service: KubeObject, port?: ServicePort): Symptom | undefined {
  const isHere = (hop: Hop): boolean =>
    hop.service === service && (!port || !hop.port || hop.port === port.port || hop.port === port.name);
  return (
    usersSymptom(cluster, (_, hops) => hops.some(isHere)) ??
    connectionsIn(cluster)
      .filter(isHere)
      .map((one) => connectionSymptom(cluster, one))
      .find(Boolean)
  );
}

/** The workloads that are seen to fail when they connect to a Service. */
export const failingClientsOf = (cluster: Cluster, service: KubeObject): KubeObject[] =>
  connectionsIn(cluster).flatMap((one) =>
    one.service === service && connectionSymptom(cluster, one) ? one.program.workload.object : [],
  );
