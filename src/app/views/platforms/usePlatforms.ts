import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { templateOwnerOf } from '../../../read-cluster/owners.ts';
import {
  comparedFailure,
  programsOf,
  streamsOf,
  type ComparedFailure,
  type Incomparable,
} from '../../state/queries/comparable.ts';
import { store, viewUs, type World } from '../../state/index.ts';
import { MARK_US, marksOf, sumOf } from '../../kit/traffic/request-outcomes.ts';
import { useThrottled } from '../../ui/index.ts';
import {
  darkOf,
  comparisonResultOf,
  isDark,
  spread,
  type Asking,
  type Dark,
  type ComparisonResult,
  type Home,
} from './comparison-result.ts';

/** The minimum time between updates. */
const LOOK_MS = 250;

/** A machine and the programs that run on it. */
export interface Box {
  readonly name: string;
  readonly dark: boolean;
  readonly holds: readonly string[];
}

/** The state of one platform at the displayed time. */
export interface Standing {
  readonly boxes: readonly Box[];
  /** The request outcomes of the last few minutes, oldest first. */
  readonly marks: readonly ComparisonResult[];
  /** The number of failed requests since the machine went down. */
  readonly lost: number;
}

export interface Platforms {
  /** The machine that went down, or else the one that the user can power off. */
  readonly machine: string;
  /** When it went down, in virtual µs. Undefined if it hasn't. */
  readonly diedUs?: number | undefined;
  readonly state: 'well' | 'dark' | 'back';
  /** The total number of user requests per second. */
  readonly rate: number;
  readonly compose: Standing;
  readonly script: Standing;
  readonly kubernetes: Standing;
}

/** The state of the cluster and of two simple models with the same programs, machines, power faults and traffic, or why they can't be compared. */
export function usePlatforms(count: number): Platforms | Incomparable {
  const { playback } = store();
  const nowUs = useThrottled(playback, viewUs, LOOK_MS);
  const failure = comparedFailure(store());
  return typeof failure === 'string' ? failure : platformsAt(failure, nowUs, count);
}

function platformsAt({ machine, atUs }: ComparedFailure, nowUs: number, count: number): Platforms {
  const { world, marks } = store();
  const machines = world.machinesByRole.keys('worker');
  const darkOfOne = (name: string): readonly Dark[] => darkOf(marks.about(name), nowUs);
  const programs = programsOf(world);
  const users = streamsOf(world).map((stream): Asking => ({ ...stream, program: stream.program!.name }));
  const lists = spread(programs, machines.length);
  // The script starts with the machine that fails, so that it has a replica there too, as Kubernetes does.
  const listOf = (index: number) => lists.at(index - machines.indexOf(machine))!;
  const compose = [{ name: machine, holds: spread(programs, 1)[0]!, dark: darkOfOne(machine) }];
  const script = machines.map((name, index) => ({ name, holds: listOf(index), dark: darkOfOne(name) }));
  const standing = (homes: readonly Home[]): Standing => standingOf(homes, users, atUs, nowUs, count);
  return {
    machine,
    diedUs: atUs,
    state: atUs === undefined ? 'well' : isDark(compose[0]!, nowUs) ? 'dark' : 'back',
    rate: users.reduce((sum, { requestsPerSecond }) => sum + requestsPerSecond, 0),
    compose: standing(compose),
    script: standing(script),
    kubernetes: kubernetesAt(world, atUs, nowUs, count),
  };
}

function standingOf(
  homes: readonly Home[],
  users: readonly Asking[],
  lossUs: number | undefined,
  nowUs: number,
  count: number,
): Standing {
  const last = Math.ceil(nowUs / MARK_US) * MARK_US;
  return {
    boxes: homes.map((home) => ({ name: home.name, holds: home.holds, dark: isDark(home, nowUs) })),
    marks: Array.from({ length: count }, (_, index) => {
      const fromUs = last - (count - index) * MARK_US;
      return comparisonResultOf(homes, users, fromUs, Math.min(nowUs, fromUs + MARK_US));
    }),
    lost: lossUs === undefined ? 0 : Math.round(comparisonResultOf(homes, users, lossUs, nowUs).failed),
  };
}

/** The state of Kubernetes, which comes from the simulation's records and request counts instead of a model. */
function kubernetesAt(world: World, lossUs: number | undefined, nowUs: number, count: number): Standing {
  const tallies = store().tallies.between(nowUs - (count + 1) * MARK_US, nowUs);
  const own = new Set([...world.ownPods.keys(''), ...world.pendingPods.keys('')]);
  return {
    boxes: world.machinesByRole.keys('worker').map((name) => ({
      name,
      dark: isPoweredOff(world, name),
      holds: world.podsByNode
        .keys(name)
        .filter((key) => own.has(key))
        .map((key) => appName(world, key)),
    })),
    marks: marksOf(tallies, nowUs, count),
    lost: lossUs === undefined ? 0 : sumOf(store().tallies.between(lossUs, nowUs))[1],
  };
}

/** The name of a pod's workload if the pod's name starts with that, and otherwise the pod's own name. */
function appName(world: World, pod: string): string {
  const owner = templateOwnerOf(world, world.object(pod)!);
  return owner && nameIn(pod).startsWith(`${owner.name}-`) ? owner.name : nameIn(pod);
}
