import { inspectionOf, type ActorRecord, type EtcdInspection } from '../../../protocol/index.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import type { World } from '../../state/index.ts';
import { instancesOf } from './request.ts';

type Condition = 'running' | 'stopped' | 'frozen' | 'off';

export interface Member {
  readonly machine: string;
  readonly state: Exclude<Condition, 'running'> | 'leader' | 'follower' | 'learner' | 'alone';
  readonly isVoter: boolean;
  readonly leader: string;
  readonly revision: number | undefined;
}

export interface Etcd {
  readonly members: readonly Member[];
  /** The state of the member that is furthest ahead. Undefined if none is running. */
  readonly store: EtcdInspection | undefined;
  readonly up: number;
  readonly total: number;
  readonly needed: number;
  readonly quorum: 'held' | 'electing' | 'lost';
}

export const conditionOf = (world: World, machine: string, actor: ActorRecord | undefined): Condition =>
  isPoweredOff(world, machine) ? 'off' : (actor?.state ?? 'stopped');

export const isUp = ({ state }: Member): boolean => !['off', 'stopped', 'frozen'].includes(state);

function memberOf(world: World, machine: string, isVoter: boolean): Member {
  const actor = world.get('actors', `${machine}/etcd`);
  const condition = conditionOf(world, machine, actor);
  const { raft, revision } = inspectionOf(actor, 'etcd') ?? {};
  const leader = raft?.leader ?? machine;
  const role = leader === machine ? 'leader' : leader === '' ? 'alone' : isVoter ? 'follower' : 'learner';
  return { machine, state: condition === 'running' ? role : condition, isVoter, leader, revision };
}

export function etcdOf(world: World): Etcd {
  const actors = instancesOf(world, 'etcd');
  const [store] = actors.flatMap((actor) => inspectionOf(actor, 'etcd') ?? []).sort((a, b) => b.revision - a.revision);
  const listed = store?.raft?.members ?? actors.map(({ machine }) => ({ machine, is: 'voter' }));
  const members = listed.map(({ machine, is }) => memberOf(world, machine, is !== 'learner'));
  const voters = members.filter(({ isVoter }) => isVoter);
  const [up, total] = [voters.filter(isUp).length, voters.length];
  const needed = Math.floor(total / 2) + 1;
  const hasLeader = members.some(({ state }) => state === 'leader');
  return { members, store, up, total, needed, quorum: up < needed ? 'lost' : hasLeader ? 'held' : 'electing' };
}
