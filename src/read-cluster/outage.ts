import { type ActorRecord, inspectionOf } from '../protocol/index.ts';
import { parseTime, SECOND_US } from '../protocol/time.ts';
import { isPoweredOff } from './nodes.ts';
import type { World } from '../world/world.ts';

/** The control plane components and the cloud provider, from the most to the least critical. */
const components = [
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'kube-scheduler',
  'cloud',
  'cloud-controller-manager',
  'cluster-autoscaler',
] as const;
export type Component = (typeof components)[number];

/**
 * The actual state. `off`: no power. `cut`: its link is cut. `restarted`: it was just restarted. `few`: it is a healthy etcd
 * member without a quorum.
 */
export type State = 'off' | 'stopped' | 'frozen' | 'cut' | 'restarted' | 'few';

/** The state that the cluster believes, based on the Lease holder or on the last write. */
export type Belief = 'leads' | 'nobody' | 'former' | 'before' | 'other';

/**
 * What happens next.
 * - `restart`: the process is restarted.
 * - `former`: it was restarted, but its previous instance still holds the Lease.
 * - `lease`: another instance can take over when the Lease expires.
 * - `taking`: the Lease has expired, and an instance is taking over.
 * - `ends`: the Lease expires, with no instance to take over.
 * - `exit`: the leader can't renew its Lease and must exit.
 * - `down`: nothing, until the user repairs it.
 * - `spare`: another instance is doing the work.
 */
export type Next = 'restart' | 'former' | 'lease' | 'taking' | 'ends' | 'exit' | 'down' | 'spare';

/** A failed control plane component. Times are in virtual µs. */
export interface Outage {
  readonly component: Component;
  readonly actor: string;
  readonly state: State;
  readonly believed: Belief;
  readonly next: Next;
  /** When the wait for `next` started and when it ends. Absent if no timer ends it. */
  readonly fromUs?: number;
  readonly untilUs?: number;
  /** The machine of the instance that is doing the work or can take over. */
  readonly other?: string;
  /** The number of pods waiting to be scheduled. */
  readonly waiting: number;
  /** For etcd: the number of voting members, the quorum, and the number of healthy members. */
  readonly few?: { readonly voters: number; readonly quorum: number; readonly there: number };
}

export interface Elections {
  /** A leader exits if it can't renew its Lease for this long. */
  readonly renewDeadlineUs: number;
}

/** The components that use leader election. */
const elected = [
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
  'cluster-autoscaler',
] as const satisfies readonly Component[];
/** The components that are needed to mark a node NotReady. */
const watchers: readonly Component[] = ['kube-apiserver', 'etcd', 'kube-controller-manager'];

/** The leader election state of an instance. */
const candidacyOf = (member: ActorRecord) => inspectionOf(member, ...elected);

/** All control plane outages, the most critical first. */
export const outagesOf = (world: World, nowUs: number, elections: Elections): readonly Outage[] =>
  world.isConcealed ? [] : components.flatMap((component) => outageOf(world, component, nowUs, elections) ?? []);

/** Whether the outage is in a cloud component, and so doesn't affect existing nodes and pods. */
export const isOfCloud = ({ component }: Outage): boolean => /^(cloud|cluster-autoscaler)/.test(component);

/** Whether node Leases are being monitored. If they aren't, a failed node isn't marked NotReady. */
export const isWatched = (world: World, nowUs: number): boolean =>
  outagesOf(world, nowUs, { renewDeadlineUs: 0 }).every(
    ({ component, next }) => next === 'spare' || !watchers.includes(component),
  );

function outageOf(world: World, component: Component, nowUs: number, elections: Elections): Outage | undefined {
  const everybody = membersOf(world, component);
  const voters = component === 'etcd' ? votersOf(everybody) : undefined;
  const all = voters ? everybody.filter(({ machine }) => voters.includes(machine)) : everybody;
  // etcd needs a majority of its members.
  const needed = component === 'etcd' ? ((voters ?? all).length >> 1) + 1 : 1;
  const broken = all.filter((member) => stateOf(world, member) !== undefined);
  const well = all.filter((member) => !broken.includes(member));
  const isElected = elected.some((name) => name === component);
  const working = isElected ? well.filter((member) => candidacyOf(member)?.leader) : well.length >= needed ? well : [];
  const waiting = component === 'kube-scheduler' ? world.podsByNode.count('') : 0;
  if (working.length > 0) {
    if (broken.length === 0) return undefined;
    const first = working.find((member) => inspectionOf(member, 'etcd')?.raft?.role === 'leader') ?? working[0]!;
    return { ...whatIs(world, component, broken[0]!), believed: 'other', next: 'spare', other: first.machine, waiting };
  }
  const found = isElected
    ? unled(world, component, broken, well, nowUs, elections)
    : all[0] && unserved(world, component, broken[0] ?? all[0], nowUs, elections);
  const few = well.length > 0 && voters ? { few: { voters: voters.length, quorum: needed, there: well.length } } : {};
  return found && { ...found, ...few, waiting };
}

/** etcd's number of voting members, its quorum, and its number of healthy members. */
export function quorumOf(world: World): NonNullable<Outage['few']> {
  const members = membersOf(world, 'etcd');
  const voters = votersOf(members) ?? members.map(({ machine }) => machine);
  const well = members.filter((member) => voters.includes(member.machine) && !stateOf(world, member));
  return { voters: voters.length, quorum: (voters.length >> 1) + 1, there: well.length };
}

/**
 * The machines of etcd's voting members, according to the most up-to-date member. Includes members that were never
 * started, but not those that were removed.
 */
function votersOf(members: readonly ActorRecord[]): readonly string[] | undefined {
  const known = members
    .flatMap((member) => inspectionOf(member, 'etcd')?.raft ?? [])
    .toSorted((one, other) => other.appliedIndex - one.appliedIndex)[0]?.members;
  return known?.filter(({ is }) => is !== 'learner').map(({ machine }) => machine);
}

const whatIs = (world: World, component: Component, member: ActorRecord) =>
  ({
    component,
    actor: member.id,
    state: stateOf(world, member) ?? (component === 'etcd' ? 'few' : 'restarted'),
  }) as const;

const membersOf = (world: World, component: Component): readonly ActorRecord[] =>
  (component === 'cloud' ? (['outside'] as const) : (['control-plane', 'etcd'] as const))
    .flatMap((role) => world.machinesByRole.keys(role))
    .flatMap((machine) => world.get('actors', `${machine}/${component}`) ?? [])
    // A process that was never started isn't an outage.
    .filter(({ starts }) => starts > 0);

/** How a process has failed. Undefined if it is healthy. */
function stateOf(world: World, { id, machine, component, state }: ActorRecord): State | undefined {
  if (isPoweredOff(world, machine)) return 'off';
  if (state !== 'running') return state;
  // A cut link to the API server counts as an outage of its client only.
  if (component === 'kube-apiserver') return undefined;
  // The same goes for a link between the control plane's machine and a worker node.
  const isWorker = (end: string): boolean => world.get('machines', end)?.role === 'worker';
  const cutsOff = (end: string, peer: string): boolean =>
    !isWorker(peer) && (end === id || (end === machine && component === 'etcd' && needsLink(world, machine, peer)));
  const isCut = [...world.tables.links.values()].some(({ a, b, cut }) => cut && (cutsOff(a, b) || cutsOff(b, a)));
  return isCut ? 'cut' : undefined;
}

/** Whether etcd on a machine needs that machine's link to `peer`. An API server beside it doesn't use the network. */
const needsLink = (world: World, machine: string, peer: string): boolean =>
  !world.get('actors', `${machine}/kube-apiserver`) ||
  (peer !== 'kube-apiserver' && membersOf(world, 'etcd').length > 1);

interface Held {
  readonly holder: string;
  readonly renewedUs: number;
  readonly durationUs: number;
}

/** A component's leader Lease, if it's held. `holder` is a machine's name, `_` and an ID. */
export function leaseOf(world: World, component: string): Held | undefined {
  const spec = world.object(`leases/kube-system/${component}`)?.object['spec'];
  if (!spec?.holderIdentity) return undefined;
  return {
    holder: spec.holderIdentity as string,
    renewedUs: parseTime(spec.renewTime),
    durationUs: spec.leaseDurationSeconds * SECOND_US,
  };
}

/** The outage of a component that has no working leader. Source: client-go v0.32 tools/leaderelection. */
function unled(
  world: World,
  component: Component,
  broken: readonly ActorRecord[],
  candidates: readonly ActorRecord[],
  nowUs: number,
  { renewDeadlineUs }: Elections,
): Omit<Outage, 'waiting'> | undefined {
  const lease = leaseOf(world, component);
  if (!lease) return undefined;
  const { renewedUs, durationUs } = lease;
  const endsUs = renewedUs + durationUs;
  const isHeld = nowUs < endsUs;
  const term = during(endsUs - durationUs, endsUs, nowUs);
  const old = broken.find(({ machine }) => lease.holder.startsWith(`${machine}_`)) ?? broken[0];
  if (!old) {
    const [restarted] = candidates;
    // A replay reports a candidate's state only at its end, so an earlier moment may not have one.
    if (!restarted || !candidacyOf(restarted)) return undefined;
    // A candidate already holds the Lease, and will report that it leads in its next update.
    if (candidates.some((member) => candidacyOf(member)?.identity === lease.holder)) return undefined;
    // A candidate waits from when it first saw the Lease, however old the Lease is.
    const untilUs = candidacyOf(restarted)?.waitsUntilUs ?? Infinity;
    const waits = Number.isFinite(untilUs) ? during(untilUs - durationUs, untilUs, nowUs) : {};
    return {
      ...whatIs(world, component, restarted),
      believed: nowUs < (Number.isFinite(untilUs) ? untilUs : endsUs) ? 'former' : 'nobody',
      next: nowUs < untilUs ? 'former' : 'taking',
      ...waits,
    };
  }
  const is = { ...whatIs(world, component, old), believed: isHeld ? 'leads' : 'nobody' } as const;
  if (candidates[0]) return { ...is, next: isHeld ? 'lease' : 'taking', ...term, other: candidates[0].machine };
  if (old.restart) return { ...is, next: 'restart', fromUs: old.restart.fromUs, untilUs: old.restart.atUs };
  if (is.state === 'cut' && candidacyOf(old)?.leader)
    return { ...is, next: 'exit', ...during(renewedUs, renewedUs + renewDeadlineUs, nowUs) };
  return { ...is, next: isHeld ? 'ends' : 'down', ...term };
}

/** The outage of the API server, etcd or the cloud. Without the first two, leaders can't renew their Leases. */
function unserved(
  world: World,
  component: Component,
  member: ActorRecord,
  nowUs: number,
  { renewDeadlineUs }: Elections,
): Omit<Outage, 'waiting'> {
  const is = { ...whatIs(world, component, member), believed: 'before' } as const;
  const { restart } = member;
  if (restart) return { ...is, next: 'restart', fromUs: restart.fromUs, untilUs: restart.atUs };
  if (component === 'cloud') return { ...is, next: 'down' };
  const renewed = (['kube-controller-manager', 'kube-scheduler'] as const)
    .filter((component) => membersOf(world, component).some((member) => candidacyOf(member)?.leader))
    .flatMap((component) => leaseOf(world, component)?.renewedUs ?? []);
  if (renewed.length === 0) return { ...is, next: 'down' };
  const renewedUs = Math.min(...renewed);
  return { ...is, next: 'exit', ...during(renewedUs, renewedUs + renewDeadlineUs, nowUs) };
}

/** The start and end of a wait, or an empty object if it is over. */
const during = (fromUs: number, untilUs: number, nowUs: number): Pick<Outage, 'fromUs' | 'untilUs'> =>
  nowUs < untilUs ? { fromUs, untilUs } : {};

/** Whether an instance is running and holds the leader Lease. Undefined if the component has no leader election. */
export function leadsIn(record: ActorRecord | undefined): boolean | undefined {
  const { inspection, state } = record ?? {};
  return inspection && 'leader' in inspection ? inspection.leader === true && state === 'running' : undefined;
}
