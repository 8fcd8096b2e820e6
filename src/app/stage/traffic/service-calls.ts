// Which Service's pods call which other Service, and where requests start to fail.
import { callsOf } from '../../../protocol/behaviors/behavior-fields.ts';
import { parseCallAddress } from '../../../protocol/behaviors/call-address.ts';
import { groupBy } from '../../../protocol/collections.ts';
import { calledService, endpointsOf } from '../../../read-cluster/endpoints.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { templateOf } from '../../../read-cluster/workloads.ts';
import type { CallLink } from '../../kit/traffic/call-order.ts';
import { entriesOf, rulesFor } from '../../kit/traffic/entries.ts';
import { failingShare, RECENT_US } from '../../kit/traffic/request-outcomes.ts';
import type { Store, World } from '../../state/index.ts';
import { isFailingCall, type WorkloadCall } from '../../state/queries/calls.ts';
import { knownCalls, type Caller } from '../../state/queries/known-calls.ts';
import { streamsIn } from '../../state/queries/traffic.ts';

/** `from` is the caller's Service, or its workload if it has none. `to` is a Service, which may not exist. */
export interface ServiceCall extends CallLink {
  /** Whether requests start to fail here. A call that only passes on a later call's failure doesn't. */
  readonly fails: boolean;
}

export interface StageCalls {
  readonly calls: readonly ServiceCall[];
  /** The Services that users reach, directly or through an entry. Those that get requests now come first. */
  readonly entrances: readonly string[];
  /** The pods that have a failing call. */
  readonly failingPods: readonly string[];
  /** The Services that a behavior calls, while they work and neither end is selected. Lessons leave them out. */
  readonly quiet: readonly string[];
  /** Whether calls fail because CoreDNS on the control plane doesn't answer. */
  readonly lacksDns: boolean;
}

/** Looking at more pods than this several times a second would slow the page down. */
const MAX_PODS = 400;
/** A container still reports a failed call for this long after it, while its other calls succeed. */
const REPORTED_US = 4_000_000;

type Source = Pick<Store, 'world' | 'tallies' | 'session'>;

function callersOf(world: World): Caller[] {
  if (world.ownPods.count('') > MAX_PODS) return [];
  const pods = groupBy(world.ownPods.keys(''), (key) => topOwnerKeyOf(world, world.object(key)!));
  const workloads = ['deployments', 'statefulsets', 'daemonsets'].flatMap((one) => world.byResource.keys(one));
  return [...new Set([...workloads.slice(0, MAX_PODS), ...pods.keys()])]
    .filter(world.filter.shows)
    .map((key) => ({ key, pods: (pods.get(key) ?? []).map((pod) => ({ key: pod })) }));
}

/** The calls that a workload's behavior lists. They are known before any of its pods has started. */
function listedCalls({ world, session }: Source, atUs: number, callers: readonly Caller[]): WorkloadCall[] {
  const given = session.file.commands.flatMap(({ command, atUs: fromUs }) =>
    command.type === 'behavior' && fromUs <= atUs ? command.behaviors.map((one) => ({ ...one, off: command.off })) : [],
  );
  return callers.flatMap(({ key: from }) => {
    const { namespace = '', name } = splitObjectKey(from);
    const own = given.findLast(({ workload = '' }) =>
      [workload, `default/${workload}`].includes(`${namespace}/${name}`),
    );
    return (own && !own.off ? callsOf(own) : []).flatMap(({ address, guessedFrom }): WorkloadCall[] => {
      const host = parseCallAddress(address)?.host ?? '';
      const service = host && calledService(world, namespace, { host });
      const call = { from, host, guessedFrom, isDeclared: true, pods: [], failingPods: [] };
      return service ? [{ ...call, service, state: 'idle' }] : [];
    });
  });
}

/**
 * A pod behind a Service calls only when it gets a request, so its last report can outlive an outage. Clears the
 * failures that belong to one that is over for the users.
 */
function reportedCalls({ world, tallies }: Source, atUs: number, callers: readonly Caller[]): WorkloadCall[] {
  const recent = tallies.between(atUs - RECENT_US, atUs);
  const lastFailure = failingShare(recent, atUs) ? undefined : recent.findLast(({ failed }) => failed > 0);
  const serves = (pod: string): boolean =>
    world.byResource.keys('services').some((key) => endpointsOf(world, key).some((one) => one.pod === pod));
  return knownCalls(world, atUs, callers).map((call) =>
    lastFailure && isFailingCall(call) && call.atUs! <= lastFailure.atUs + REPORTED_US && call.pods.some(serves)
      ? { ...call, state: 'idle', failingPods: [] }
      : call,
  );
}

export function entrancesOf(world: World): string[] {
  const entries = entriesOf(world);
  const used = streamsIn(world)
    .toSorted((a, b) => Number(b.requestsPerSecond > 0) - Number(a.requestsPerSecond > 0))
    .flatMap((stream) => [...rulesFor(entries, stream).map(({ service }) => service), `services/${stream.service}`]);
  return [...new Set([...used, ...entries.flatMap(({ rules }) => rules.map(({ service }) => service))])];
}

/** A behavior's call to a plain name means a Service, so one that was deleted or misspelled keeps a place. */
const calleeOf = ({ service, from, host, isDeclared }: WorkloadCall): string | undefined =>
  service ??
  (isDeclared && /^(?!localhost$)[^.]+$/.test(host) ? `services/${splitObjectKey(from).namespace}/${host}` : undefined);

function serviceCalls(world: World, all: readonly WorkloadCall[], entrances: readonly string[]): ServiceCall[] {
  // A caller that has several Services is drawn as the one that requests reach it through.
  const preferred = [
    ...entrances,
    ...all.flatMap((call) => calleeOf(call) ?? []),
    ...world.byResource.keys('services'),
  ];
  const services = [...new Set(preferred)];
  const links = all.flatMap((call) => {
    const [to, caller] = [calleeOf(call), world.object(call.from)];
    // A Service that was deleted or has a wrong selector still stands for the workload of its name.
    const namesake = call.from.replace(/^[^/]+/, 'services');
    const isVacant = services.includes(namesake) && endpointsOf(world, namesake).length === 0;
    const own = caller && services.find((key) => selects(world.object(key), templateOf(caller)));
    const from = own ?? (isVacant ? namesake : call.from);
    return to && to !== from ? [{ ...call, from, to }] : [];
  });
  const failing = links.filter(isFailingCall);
  const origins = failing.filter(
    ({ to, outcome, stopped }) =>
      !(outcome === 'status' || (outcome === 'timeout' && !stopped)) ||
      !failing.some(({ from }) => from === to) ||
      endpointsOf(world, to).some(({ ready, dead }) => ready && dead),
  );
  return [...groupBy(links, ({ from, to }) => `${from} ${to}`)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, same]) => {
      const fails = same.some((link) => (origins.length > 0 ? origins : failing).includes(link));
      return { from: same[0]!.from, to: same[0]!.to, fails };
    });
}

/** The calls at the time that the world shows. `selected` is the key of the selected object. */
export function stageCalls(source: Source, atUs: number, selected = ''): StageCalls {
  const { world, session } = source;
  const callers = callersOf(world);
  const reported = reportedCalls(source, atUs, callers);
  const silent = callers.filter(({ key }) => !reported.some(({ from, isDeclared }) => isDeclared && from === key));
  const all = [...reported, ...listedCalls(source, atUs, silent)];
  const isSelected = (pod: string): boolean =>
    pod === selected || (!!world.object(pod) && topOwnerKeyOf(world, world.object(pod)!) === selected);
  const matters = (key: string): boolean =>
    key === selected ||
    !endpointsOf(world, key).some(({ ready }) => ready) ||
    endpointsOf(world, key).some(({ pod }) => isSelected(pod)) ||
    all.some((call) => call.service === key && (isFailingCall(call) || call.pods.some(isSelected)));
  const called = all.flatMap(({ isDeclared, guessedFrom, service }) => (isDeclared && !guessedFrom && service) || []);
  const entrances = entrancesOf(world);
  return {
    calls: serviceCalls(world, all, entrances),
    entrances,
    lacksDns:
      session.file.topology.dns === 'control-plane' &&
      all.some((call) => isFailingCall(call) && call.outcome === 'no-dns' && !call.stopped),
    failingPods: all.flatMap(({ failingPods }) => failingPods),
    quiet: [...new Set(called)].filter((key) => !entrances.includes(key) && !matters(key)),
  };
}
