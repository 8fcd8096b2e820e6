import { copiesOf, inspectionOf, type TrafficStreamInspection } from '../../../protocol/index.ts';
import { isInCidr } from '../../../simulation/apimachinery/cidr.ts';
import { actionsOf } from './actions.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { viewUs } from '../time/playback.ts';
import type { Store } from '../store.ts';
import type { World } from '../../../world/world.ts';

// The models of Docker Compose and the deploy script know only this: Deployments and StatefulSets with fixed replica
// counts, steady traffic that never overloads them, and one machine that loses power and may get it back.

/** No request may have failed for this long before the failure. */
const HEALTHY_US = 10_000_000;
/** A node serves traffic if one of its pods answered a request within this time. */
const SERVING_US = 60_000_000;
/** How long users wait for an answer. */
const TIMEOUT_US = 10_000_000;

/** What the models can't reproduce. Each has its explanation in the `timeline` texts. */
export type Incomparable =
  | 'storm'
  | 'largeCluster'
  | 'autoscaling'
  | 'otherFault'
  | 'noTraffic'
  | 'unhealthy'
  | 'idleNode'
  | 'changed'
  | 'overloaded';

export interface Program {
  readonly name: string;
  readonly copies: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly namespace: string;
}

/** The user's workloads and their desired replica counts. */
export function programsOf(world: World): readonly Program[] {
  return ['deployments', 'statefulsets']
    .flatMap((resource) => world.byResource.keys(resource))
    .flatMap((key) => {
      const record = world.object(key)!;
      const { name = '', namespace = '' } = record.object.metadata;
      const labels = record.object['spec']?.template?.metadata?.labels ?? {};
      return namespace === 'kube-system' ? [] : [{ name, namespace, labels, copies: copiesOf(record)?.want ?? 1 }];
    });
}

/** Each running stream of requests, with the workload that its Service selects, if there is one. */
export function streamsOf(world: World): readonly (TrafficStreamInspection & { program: Program | undefined })[] {
  const { streams = [] } = inspectionOf(world.get('actors', 'users/traffic'), 'traffic') ?? {};
  const programs = programsOf(world);
  return streams
    .filter(({ requestsPerSecond }) => requestsPerSecond > 0)
    .map((stream) => {
      const service = world.object(`services/${stream.service}`);
      return { ...stream, program: programs.find((metadata) => selects(service, { metadata })) };
    });
}

/** The machine that fails in all three runs, and when it lost power. `atUs` is undefined if that is yet to happen. */
export interface ComparedFailure {
  readonly machine: string;
  readonly atUs: number | undefined;
}

/** The failure to compare at the time that is shown, or the reason why the three runs wouldn't be comparable. */
export function comparedFailure(store: Store): ComparedFailure | Incomparable {
  const { world, tallies, playback, largeCluster } = store;
  const nowUs = viewUs(playback.getState());
  if (playback.getState().topology?.storm) return 'storm';
  if (largeCluster.exists) return 'largeCluster';
  if (world.byResource.count('horizontalpodautoscalers') > 0) return 'autoscaling';
  const workers = world.machinesByRole.keys('worker');
  const acts = actionsOf(world).map(({ atUs, params }) => ({
    atUs,
    method: params['fault'],
    about: String(params['targets']),
  }));
  const failure = acts.find(({ method, about }) => method === 'power-off' && workers.includes(about));
  const isOtherOff = world.poweredOff.keys('').some((name) => name !== failure?.about);
  const isProcessDown = [...world.tables.actors.values()].some(
    ({ state, machine }) => state !== 'running' && machine !== failure?.about,
  );
  if (isOtherOff || isProcessDown || world.tables.links.size > 0) return 'otherFault';
  const streams = streamsOf(world);
  // Requests with a host name pass through an Ingress or a Gateway.
  if (streams.length === 0 || streams.some(({ program, host }) => !program || host)) return 'noTraffic';
  const startUs = failure?.atUs ?? nowUs;
  if (tallies.between(startUs - HEALTHY_US, startUs).some(({ failed }) => failed > 0)) return 'unhealthy';
  const serving = servingNodes(store, startUs);
  const machine = failure?.about ?? serving[Math.floor(serving.length / 2)];
  if (machine === undefined) return 'noTraffic';
  if (!serving.includes(machine)) return 'idleNode';
  const isModeled = ({ method, about }: (typeof acts)[number]): boolean =>
    about === machine && /^power-(on|off)$/.test(String(method));
  if (failure && !acts.slice(acts.indexOf(failure)).every(isModeled)) return 'changed';
  if (isOverloaded(store, machine, startUs, nowUs)) return 'overloaded';
  return { machine, atUs: failure?.atUs };
}

/** Whether Docker Compose, a deploy script and this cluster can be compared fairly. Offer the comparison only then. */
export const canComparePlatforms = (store: Store): boolean => typeof comparedFailure(store) !== 'string';

/** The worker nodes that were answering requests at a time. A cordoned node may have been drained since it last did. */
function servingNodes({ world, tallies }: Store, atUs: number): readonly string[] {
  const targets = tallies.between(atUs - SERVING_US, atUs).flatMap((tally) => tally.targets ?? []);
  const addresses = [...new Set(targets.filter(({ answered }) => answered > 0).map(({ ip }) => ip))];
  return world.machinesByRole.keys('worker').filter((name) => {
    const { podCIDR, unschedulable } = world.object(`nodes/${name}`)?.object['spec'] ?? {};
    return podCIDR !== undefined && unschedulable !== true && addresses.some((ip) => isInCidr(ip, podCIDR));
  });
}

/** Whether requests that were sent after the failure timed out at pods on the other nodes. */
function isOverloaded({ world, tallies }: Store, machine: string, fromUs: number, toUs: number): boolean {
  const cidr: string = world.object(`nodes/${machine}`)!.object['spec'].podCIDR;
  return tallies
    .between(fromUs, toUs)
    .some(
      ({ example: { askedUs, tookUs, ip } }) =>
        askedUs > fromUs && tookUs >= TIMEOUT_US && ip !== undefined && !isInCidr(ip, cidr),
    );
}
