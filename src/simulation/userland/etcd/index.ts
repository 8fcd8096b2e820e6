import type { Actor, Process } from '../../engine/index.ts';
import { baseName } from '../shell/world.ts';
import type { Tool, ToolCall } from '../tools/call.ts';
import { optionsOf } from '../tools/options.ts';
import { endpointOf, type EtcdAdmin, type EtcdCommand, fail } from './call.ts';
import { del, get, put, watch } from './keys.ts';
import { compaction, defrag, endpointHealth, endpointStatus, moveLeader, versionOf } from './members.ts';
import { memberAdd, memberList, memberPromote, memberRemove } from './reconfigure.ts';
import { restore, save, status } from './snapshot.ts';
import { instant } from '../tools/call.ts';

export type { EtcdAdmin } from './call.ts';

const PKI = '/etc/kubernetes/pki/etcd';

type Run = (command: EtcdCommand) => Process<number>;

/** The subcommands by name. */
const commands: Readonly<Record<string, Run>> = {
  get,
  put,
  del,
  watch,
  'member list': memberList,
  'member add': memberAdd,
  'member remove': memberRemove,
  'member promote': memberPromote,
  'endpoint status': endpointStatus,
  'endpoint health': endpointHealth,
  'move-leader': moveLeader,
  compaction,
  defrag,
  // Simulated members never run out of disk space, so there are no alarms.
  'alarm list': instant(() => 0),
  'alarm disarm': instant(() => 0),
  'snapshot save': save,
  'snapshot status': instant(status),
  'snapshot restore': instant(restore),
  version: instant(({ call, admin }) => {
    const version = versionOf(admin.members[0]);
    call.out(`${baseName(call.words[0])} version: ${version}\nAPI version: ${version.replace(/\.\d+$/, '')}\n`);
    return 0;
  }),
};

const HELP = `A look into etcd, past the API server. Kubernetes has its objects under /registry.

  etcdctl get /registry --prefix --keys-only       Every key
  etcdctl get /registry/pods/default/NAME          One object
  etcdctl watch /registry/pods --prefix            What is written, as it is written
  etcdctl member list, endpoint status, endpoint health    (-w table)
  etcdctl move-leader MEMBER                       Another member leads
  etcdctl member add NAME --peer-urls=https://HOST:2380   (--learner: without a vote)
  etcdctl member promote MEMBER, member remove MEMBER
  etcdctl snapshot save FILE
  etcdutl snapshot status FILE
  etcdutl snapshot restore FILE --data-dir DIR     Writes a new data directory
  etcdutl snapshot restore FILE                    On your own machine: restores every member
  etcdctl compaction REVISION, defrag, alarm list, put, del, version
`;

/** Options that take their value as a separate word. */
const valued = [
  'endpoints',
  'write-out',
  'rev',
  'limit',
  'cacert',
  'cert',
  'key',
  'command-timeout',
  'data-dir',
  'name',
  'initial-cluster',
  'initial-advertise-peer-urls',
  'initial-cluster-token',
  'bump-revision',
  'peer-urls',
];
function* run(call: ToolCall, admin: EtcdAdmin): Process<number> {
  const { options, rest: args } = optionsOf(call.words, 'w', valued);
  // `-w table` and `-w=table`.
  const written = options.get('w')?.replace('=', '');
  if (written !== undefined) options.set('write-out', written);
  const length = commands[args.slice(0, 2).join(' ')] ? 2 : 1;
  const name = args.slice(0, length).join(' ');
  if (args.length === 0 || options.has('help') || options.has('h')) return (call.out(HELP), 0);
  if (!Object.hasOwn(commands, name)) {
    call.err(
      `Error: unknown command "${args.slice(0, 2).join(' ')}" for "${call.words[0]}"\nRun '${call.words[0]} --help' for usage.\n`,
    );
    return 1;
  }
  if (isRemoved(call, admin, name)) return refuseRemoved(call, name);
  for (const option of ['endpoints', 'cacert', 'cert', 'key']) {
    const value = call.variables.get(`ETCDCTL_${option.toUpperCase()}`);
    if (value && !options.has(option)) options.set(option, value);
  }
  const command = { call, admin, endpoints: [], args: args.slice(length), options };
  if (/^(version|snapshot (status|restore))$/.test(name)) return yield* commands[name]!(command);
  const problem = admin.needsCertificates ? certificateProblem(command) : undefined;
  if (problem !== undefined) return fail(command, problem);
  if (admin.localhost && !options.has('endpoints')) options.set('endpoints', '127.0.0.1:2379');
  const endpoints = options.has('cluster') ? admin.members : membersAt(admin, options.get('endpoints'));
  if (endpoints.length === 0) {
    call.err(
      `Error: no etcd member is listening at ${options.get('endpoints')}. The members: ${admin.members.map(endpointOf).join(',')}\n`,
    );
    return 1;
  }
  return yield* commands[name]!({ ...command, endpoints });
}

/** Differs: etcdctl and etcdutl always have the version of the cluster's first etcd member. */
const isRemoved = ({ words }: ToolCall, { members }: EtcdAdmin, name: string): boolean =>
  /^snapshot (status|restore)$/.test(name) &&
  baseName(words[0]) === 'etcdctl' &&
  members[0].release.has('EtcdutlOnlyRestore');

/** Differs: for a `snapshot` command that etcd 3.6 removed, etcdctl always fails and names the replacement. */
function refuseRemoved(call: ToolCall, name: string): number {
  call.err(
    `Error: unknown command "${name}" for "etcdctl"\nKubeglass note: etcd 3.6 removed this command. Use etcdutl ${name}.\n`,
  );
  return 1;
}

function membersAt({ members, machineAt, localhost }: EtcdAdmin, endpoints: string | undefined): readonly Actor[] {
  if (endpoints === undefined) return members;
  const hosts = endpoints
    .split(',')
    .flatMap((endpoint) => /^(?:https?:\/\/)?\[?([^:\]]+)\]?(?::2379)?\/?$/.exec(endpoint)?.[1] ?? []);
  return members.filter(({ machine: { name } }) =>
    hosts.some((host) => (['127.0.0.1', 'localhost'].includes(host) ? (localhost ?? name) : machineAt(host)) === name),
  );
}

/** Differs: etcdctl checks that its certificate files exist, but not who signed them. */
function certificateProblem({ call, options }: EtcdCommand): string | undefined {
  for (const option of ['cacert', 'cert', 'key']) {
    const path = options.get(option);
    if (!path)
      return `context deadline exceeded\netcd requires TLS client certificates. Add --cacert=${PKI}/ca.crt --cert=${PKI}/server.crt --key=${PKI}/server.key`;
    if (call.files.read(call.path(path)) === undefined) return `open ${path}: no such file or directory`;
  }
  return undefined;
}

/** `etcdctl` and `etcdutl`, with the cluster administrator's certificates. Source: etcd 3.5 etcdctl/README.md. */
export const etcdTool =
  (admin: EtcdAdmin): Tool =>
  (call) =>
    run(call, admin);
