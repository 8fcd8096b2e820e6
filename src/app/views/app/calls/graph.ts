import { splitObjectKey } from '../../../../read-cluster/objects.ts';
import { percentOf, loadOf } from '../../../state/queries/traffic.ts';
import type { WorkloadCall } from '../../../state/queries/calls.ts';
import type { World } from '../../../state/index.ts';
import type { Snapshot } from '../../drawing/snapshot.ts';
import { ADD_ON, type AppFacts, type Row } from '../model.ts';
import { causesOf } from './causes.ts';
import { entranceEdges } from './entrances.ts';
import { knownCalls } from '../../../state/queries/known-calls.ts';
import { fails, idOf, isTroubled, USERS, type CallGraph, type Card, type Edge } from './model.ts';

/** A pod is busy from this CPU use, in percent. */
const BUSY = 50;
const HOST = 'host:';

function cardOfRow(world: World, row: Row): Card {
  const [load] = row.pods
    .flatMap(({ key, state }) => (state === 'dead' ? [] : (loadOf(world, key) ?? [])))
    .filter((one) => one.waiting > 0 || percentOf(one) >= BUSY)
    .sort((a, b) => b.waiting - a.waiting || percentOf(b) - percentOf(a));
  return { type: 'row', key: row.key, name: world.filter.labelOf(row.namespace, row.name), row, load };
}

function cardOfAddress(world: World, key: string): Card {
  if (key === USERS) return { type: 'users', key, name: '' };
  if (key.startsWith(HOST)) return { type: 'host', key, name: key.slice(HOST.length) };
  const { namespace, name } = splitObjectKey(key);
  return { type: world.object(key) ? 'host' : 'missing', key, name: world.filter.labelOf(namespace, name) };
}

/** What a call without a Service goes to: a pod's workload, a Service that doesn't exist, or some other host. */
function calleeOf(world: World, rows: readonly Row[], { from, host, ip = host }: WorkloadCall): string {
  const row = rows.find(({ pods }) => pods.some(({ key }) => world.object(key)!.object['status']?.podIP === ip));
  const [, name, namespace = splitObjectKey(from).namespace, suffix] =
    /^([a-z][a-z0-9-]*)(?:\.([a-z0-9-]+)(\.svc(?:\.cluster\.local\.?)?)?)?$/.exec(host) ?? [];
  const isService = name && (suffix || world.object(`namespaces/${namespace}`));
  if (/^(localhost$|127\.)/.test(host)) return from;
  return row?.key ?? (isService ? `services/${namespace}/${name}` : HOST + host);
}

function edgeOfCall(world: World, rows: readonly Row[], call: WorkloadCall): Edge {
  const { from, service, host, port, state, status, tookUs, atUs, guessedFrom } = call;
  const outcome = call.isQueueTimeout ? 'timeout' : call.outcome;
  const { ports = [], clusterIP = 'None' } = world.object(service ?? '')?.object['spec'] ?? {};
  const hasPort = (ports as readonly { readonly port: number }[]).some((one) => one.port === port);
  return {
    ...{ from, state, outcome, status, tookUs, atUs, guessedFrom },
    to: service ?? calleeOf(world, rows, call),
    address: port === undefined ? host : `${host}:${port}`,
    policies: call.stopped?.policies,
    isWrongPort: port !== undefined && clusterIP !== 'None' && !hasPort,
    caller: call.failingPods[0] ?? call.pods[0] ?? rows.find(({ key }) => key === from)!.pods[0]?.key ?? from,
  };
}

/** Continues an edge from its Service to the workloads behind it. Of several, only those that explain its result get it. */
function throughService(edge: Edge, rows: readonly Row[], all: readonly Edge[]): Edge[] {
  const behind = rows.filter(({ services }) => services.some(({ key }) => key === edge.to));
  if (behind.length === 0) return [edge];
  const likely = behind.filter((row) =>
    fails(edge) ? isTroubled(row) || all.some((one) => one.from === row.key && fails(one)) : row.working > 0,
  );
  return behind.map((row) => ({
    ...edge,
    to: row.key,
    state: likely.length === 0 || likely.includes(row) ? edge.state : 'idle',
  }));
}

/** Keeps one edge between two cards: one that fails, or else one that works. */
function distinct(edges: readonly Edge[]): Edge[] {
  const weightOf = (edge: Edge): number => (fails(edge) ? 2 : Number(edge.state === 'ok'));
  const byId = new Map<string, Edge>();
  for (const edge of edges.toSorted((a, b) => weightOf(b) - weightOf(a))) {
    const first = byId.get(idOf(edge)) ?? edge;
    byId.set(idOf(edge), fails(first) && edge.state === 'ok' ? { ...first, state: 'partial' } : first);
  }
  return [...byId.keys()].sort().map((id) => byId.get(id)!);
}

/** Drops the precision that isn't drawn, so that the graph changes less often. */
const asDrawn = ({ tookUs = 0, ...edge }: Edge): Edge => ({
  ...edge,
  atUs: undefined,
  tookUs: tookUs < 1_000 ? 0 : Math.round(tookUs / 1_000) * 1_000,
});

/** Undefined unless a workload has a behavior with calls, or has called a Service. */
export function callGraph(snapshot: Snapshot, { namespaces }: AppFacts): CallGraph | undefined {
  const { world } = snapshot;
  const rows = namespaces.flatMap((one) => (ADD_ON.test(one.name) ? [] : one.rows));
  const calls = snapshot.largeCluster.exists ? [] : knownCalls(snapshot.world, snapshot.atUs, rows);
  if (!calls.some(({ isDeclared, service }) => isDeclared || service)) return undefined;
  const entrances = entranceEdges(snapshot).filter(
    ({ to }) => !ADD_ON.test(splitObjectKey(to).namespace) || !to.startsWith('services/'),
  );
  const direct = [...entrances, ...calls.map((call) => edgeOfCall(world, rows, call))];
  const edges = distinct(direct.flatMap((edge) => throughService(edge, rows, direct)));
  const own = [
    ...namespaces
      .flatMap(({ routers }) => routers)
      .map((router): Card => ({ type: 'router', key: router.key, name: router.name, router })),
    ...rows.map((row) => cardOfRow(world, row)),
  ];
  const others = [...new Set(edges.flatMap(({ from, to }) => [from, to]))].filter(
    (key) => !own.some((card) => card.key === key),
  );
  const cards = [...own, ...others.map((key) => cardOfAddress(world, key))];
  return { cards, edges: edges.map(asDrawn), causes: causesOf(snapshot, cards, edges) };
}
