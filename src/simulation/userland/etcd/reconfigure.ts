import type { EtcdMember, EtcdMembers, MemberCall } from '../../contracts/etcd.ts';
import type { Process } from '../../engine/index.ts';
import { askAny, CLUSTER_ID, type EtcdCommand, fail, memberId } from './call.ts';
import { show } from './members.ts';

const peerUrl = (host: string): string => `https://${host}:2380`;

/** `member list` prints all members, including unreachable ones. */
export function* memberList(command: EtcdCommand): Process<number> {
  const answer = yield* askAny<EtcdMembers>(command, { method: 'memberList', request: {} });
  if (typeof answer === 'string') return fail(command, answer);
  const rows = answer.members.map((member) => [
    memberId(member),
    member.name === '' ? 'unstarted' : 'started',
    member.name,
    peerUrl(member.host),
    member.name === '' ? '' : `https://${member.host}:2379`,
    String(member.isLearner),
  ]);
  return show(command, ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'], rows);
}

/**
 * `member add NAME --peer-urls=https://HOST:2380 [--learner]`. It also prints the settings to start the new member
 * with. Source: etcd 3.5 etcdctl/ctlv3/command/member_command.go.
 */
export function* memberAdd(command: EtcdCommand): Process<number> {
  const { call, admin, args, options } = command;
  const [name] = args;
  if (args.length !== 1) return fail(command, 'member name not provided');
  const url = options.get('peer-urls') ?? '';
  if (url === '') return fail(command, 'member peer urls not provided');
  const [, found] = /^https?:\/\/([^/:]+):\d+$/.exec(url) ?? [];
  if (found === undefined) return fail(command, `URL must be like https://HOST:2380: ${url}`);
  const host = admin.machineAt(found);
  const request = { host, isLearner: options.has('learner') && options.get('learner') !== 'false' };
  const answer = yield* askAny<EtcdMembers>(command, { method: 'memberAdd', request }, host);
  if (typeof answer === 'string') return fail(command, answer);
  const own = answer.members.find((member) => member.host === host)!;
  const cluster = answer.members.map((one) => `${one === own ? name : one.name}=${peerUrl(one.host)}`).join(',');
  call.out(`Member ${memberId(own)} added${request.isLearner ? ' as learner' : ''} to cluster ${CLUSTER_ID}

ETCD_NAME="${name}"
ETCD_INITIAL_CLUSTER="${cluster}"
ETCD_INITIAL_ADVERTISE_PEER_URLS="${url}"
ETCD_INITIAL_CLUSTER_STATE="existing"
`);
  return 0;
}

/** `member remove ID` and `member promote ID`. The machine's name can be used instead of the ID. */
const changeOne = (method: 'memberRemove' | 'memberPromote', done: string) =>
  function* (command: EtcdCommand): Process<number> {
    const { args, call } = command;
    if (args.length !== 1) return fail(command, 'member ID is not provided');
    const known = yield* askAny<EtcdMembers>(command, { method: 'memberList', request: { local: true } });
    if (typeof known === 'string') return fail(command, known);
    const member = known.members.find((one: EtcdMember) => memberId(one) === args[0] || one.host === args[0]);
    if (!member)
      return fail(
        command,
        /^[0-9a-f]{1,16}$/.test(args[0]!)
          ? 'etcdserver: member not found'
          : `bad member ID arg ("${args[0]}"), expecting ID in Hex`,
      );
    const body = { method, request: { id: member.id } } as MemberCall;
    const answer = yield* askAny<EtcdMembers>(command, body, member.host);
    if (typeof answer === 'string') return fail(command, answer);
    call.out(`Member ${memberId(member)} ${done} cluster ${CLUSTER_ID}\n`);
    return 0;
  };

export const memberRemove = changeOne('memberRemove', 'removed from');
export const memberPromote = changeOne('memberPromote', 'promoted in');
