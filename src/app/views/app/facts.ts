import { SECOND_US } from '../../../protocol/time.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { milliValue } from '../../../simulation/apimachinery/quantity.ts';
import { sharedPrefix } from '../../kit/names/short-names.ts';
import { entriesOf, routeOf, type Entry } from '../../kit/traffic/entries.ts';
import { sumOf } from '../../kit/traffic/request-outcomes.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { knownCalls } from '../../state/queries/known-calls.ts';
import { ranksOf } from './calls/ranks.ts';
import {
  ADD_ON,
  type Router,
  type AppFacts,
  type Grant,
  type Namespace,
  type Quota,
  type Row,
  type Users,
} from './model.ts';
import { NO_NODE, placesOf, type Place } from './places.ts';
import { isSystem, ownKeys, rowsOf } from './rows.ts';
import { streamsIn } from '../../state/queries/traffic.ts';

const named = (key: string) => ({ key, name: splitObjectKey(key).name });

function quotaOf(world: World, key: string): Quota {
  const { hard = {}, used = {} } = (world.object(key)!.object['status'] ?? {}) as Partial<
    Record<string, Record<string, string>>
  >;
  const limits = Object.entries(hard).map(([resource, most]) => ({
    resource,
    text: `${used[resource] ?? 0}/${most}`,
    share: milliValue(most) > 0 ? milliValue(used[resource]) / milliValue(most) : 1,
  }));
  return { ...named(key), limits };
}

export function grantOf(world: World, key: string): Grant {
  const { subjects = [], roleRef, metadata } = world.object(key)!.object;
  const { kind, name } = roleRef as { readonly kind: string; readonly name: string };
  const roleKey = kind === 'Role' ? `roles/${metadata.namespace}/${name}` : `clusterroles/${name}`;
  const role = world.object(roleKey)?.object;
  const rules = ((role?.['rules'] ?? []) as readonly Partial<Record<string, string[]>>[])
    .map(({ verbs = [], resources = [] }) => `${verbs.join(', ')}: ${resources.join(', ')}`)
    .join('; ');
  const to = { key: roleKey, kind, name, rules: role && rules };
  const who = (subjects as Grant['subjects']).map((subject) => ({ namespace: metadata.namespace ?? '', ...subject }));
  return { ...named(key), subjects: who, role: to };
}

function usersOf({ world, tallies, atUs }: Snapshot, entries: readonly Entry[]): Users | undefined {
  const streams = streamsIn(world);
  if (streams.length + entries.length === 0) return undefined;
  const pathsOf = (isInternal: boolean) =>
    streams
      .filter(({ via }) => (via === 'ClusterIP') === isInternal)
      .flatMap(({ service, host, path, requestsPerSecond }) => {
        const routes = routeOf(entries, `services/${service}`, host, path).map((route) => [route.entry, route.service]);
        return requestsPerSecond === 0 ? [] : routes.length > 0 ? routes : [[`services/${service}`]];
      });
  const [external, internal] = [pathsOf(false), pathsOf(true)];
  const recent = tallies.between(atUs - 60 * SECOND_US, atUs);
  return {
    rate: streams.reduce((sum, { requestsPerSecond }) => sum + requestsPerSecond, 0),
    failedLastMinute: sumOf(recent)[1],
    entrances: [...new Set([...entries.map(({ key }) => key), ...external.map(([first]) => first!)])],
    internalEntrances: [...new Set(internal.map(([first]) => first!))],
    paths: [...external, ...internal],
  };
}

function inCallOrder(snapshot: Snapshot, rows: readonly Row[]): Row[] {
  const calls = snapshot.largeCluster.exists ? [] : knownCalls(snapshot.world, snapshot.atUs, rows);
  const links = calls.flatMap(({ from, service }) =>
    rows.filter(({ services }) => services.some(({ key }) => key === service)).map(({ key }) => ({ from, to: key })),
  );
  const ranks = ranksOf(links);
  return rows.toSorted((a, b) => (ranks.get(a.key) ?? rows.length) - (ranks.get(b.key) ?? rows.length));
}

function namespaceOf(world: World, name: string, all: readonly Row[], entries: readonly Entry[]): Namespace {
  const isInside = (key: string): boolean => splitObjectKey(key).namespace === name;
  const rows = all.filter(({ namespace }) => namespace === name);
  const routers = entries
    .filter(({ key, kind }) => kind !== 'LoadBalancer' && isInside(key))
    .map(({ key, kind, rules, front, works }): Router => ({
      ...named(key),
      kind,
      problem: front === undefined ? 'noController' : works ? undefined : 'controllerDown',
      routes: rules.map(({ host = '', path, service }) => ({ match: host + path, service })),
    }));
  const keys = (resource: string): string[] => ownKeys(world, resource).filter(isInside);
  return {
    name,
    prefix: sharedPrefix(rows.flatMap((row) => [row, ...row.services].map((one) => one.name))),
    rows,
    routers,
    quotas: keys('resourcequotas').map((key) => quotaOf(world, key)),
    grants: ADD_ON.test(name) ? [] : keys('rolebindings').map((key) => grantOf(world, key)),
  };
}

/** Adds a column for each control plane node that runs a user's pod outside every other column. */
function withOtherNodes(world: World, places: readonly Place[], rows: readonly Row[]): Place[] {
  const used = new Set(rows.flatMap(({ pods }) => pods.map(({ place }) => place)));
  const others = [...used].filter((id) => id !== NO_NODE && !places.some((place) => place.id === id)).sort();
  const place = (id: string): Place => {
    const off = Number(isPoweredOff(world, id));
    return { id, kind: 'node', members: [id], nodes: 1, off, unnoticed: 0 };
  };
  return [...places, ...others.map(place)];
}

/** Returns undefined if the user has nothing in the cluster. */
export function appFacts(snapshot: Snapshot): AppFacts | undefined {
  const { world, atUs } = snapshot;
  const places = placesOf(snapshot);
  const rows = inCallOrder(snapshot, rowsOf(snapshot, places));
  const entries = entriesOf(world).filter(({ key }) => world.filter.shows(key));
  const rank = ({ name, rows: own }: Namespace): number =>
    own.some(({ isSubject }) => isSubject) ? 0 : ADD_ON.test(name) ? 3 : own.length > 0 ? 0 : 2;
  const namespaces = world.byResource
    .keys('namespaces')
    .map((key) => splitObjectKey(key).name)
    .filter((name) => !isSystem(name) && ['', name].includes(world.filter.namespace))
    .map((name) => namespaceOf(world, name, rows, entries))
    .filter((one) => one.name !== 'default' || [one.rows, one.routers, one.quotas, one.grants].flat().length > 0)
    .sort((a, b) => rank(a) - rank(b));
  if (namespaces.length === 0) return undefined;
  const evictions = rows
    .flatMap(({ pods }) => pods)
    .flatMap(({ key, state }) => (state === 'dead' ? (world.object(key)!.pod?.evictedAtUs ?? []) : []))
    .filter((evictedAtUs) => evictedAtUs > atUs);
  const evictionSeconds = evictions.length > 0 ? Math.ceil((Math.min(...evictions) - atUs) / SECOND_US) : undefined;
  return {
    places: withOtherNodes(world, places, rows),
    namespaces,
    users: usersOf(snapshot, entries),
    evictionSeconds,
  };
}
