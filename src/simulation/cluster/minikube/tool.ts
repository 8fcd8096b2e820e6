import { notSimulatedNote, splitNames, type Support } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import type { Tool } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import { addons } from './addons.ts';
import {
  type Command,
  exitCodes,
  fail,
  type Invocation,
  isEarlier,
  profileOf,
  table,
  TOO_EARLY,
  USE_PRESET,
  type Workstation,
} from './command.ts';
import { dockerEnv, image } from './images.ts';
import { updateKubeconfig } from './kubeconfig.ts';
import { minikubeOf } from './lifecycle.ts';
import { ip, node, ssh } from './node-commands.ts';
import { mainNode, nodesOf } from './nodes.ts';
import { needs } from './preconditions.ts';
import { service, tunnel } from './services.ts';
import { deleteCluster, start, stop } from './start.ts';
import { status } from './status.ts';
import {
  addonsFlagSupport,
  deleteFlagSupport,
  dockerEnvFlagSupport,
  globalFlagSupport,
  imageFlagSupport,
  ipFlagSupport,
  nodeFlagSupport,
  profileFlagSupport,
  serviceFlagSupport,
  sshFlagSupport,
  startFlagSupport,
  statusFlagSupport,
  stopFlagSupport,
  tunnelFlagSupport,
  versionFlagSupport,
} from './support.ts';
import { refuses } from '../../contracts/leniency.ts';

/** Each command, and its flags besides the global ones. */
export const commands = new Map(
  Object.entries<readonly [run: Command, flags?: Support]>({
    start: [start, startFlagSupport],
    status: [needs('profile', status), statusFlagSupport],
    stop: [stop, stopFlagSupport],
    delete: [deleteCluster, deleteFlagSupport],
    ip: [needs('host', ip), ipFlagSupport],
    service: [needs('apiserver', service), serviceFlagSupport],
    tunnel: [needs('apiserver', tunnel), tunnelFlagSupport],
    addons: [needs('profile', addons), addonsFlagSupport],
    image: [needs('profile', image), imageFlagSupport],
    cache: [image, imageFlagSupport],
    'docker-env': [dockerEnv, dockerEnvFlagSupport],
    ssh: [needs('host', ssh), sshFlagSupport],
    node: [needs('profile', node), nodeFlagSupport],
    profile: [profile, profileFlagSupport],
    'update-context': [needs('host', updateContext)],
    config: [config],
    version: [version, versionFlagSupport],
  }),
);
const OTHER_COMMANDS =
  splitNames(`dashboard pause unpause podman-env mount cp ssh-key ssh-host logs update-check options
  completion license`);
const SUPPORTED = `${[...commands.keys()].join(', ')} and kubectl`;
const VALUED_FLAGS = splitNames(`namespace profile node nodes addons tag file shell bind-address output format wait
  interval images registries bootstrapper user v vmodule stderrthreshold log_dir log_file log_file_max_size
  log_backtrace_at`);
/** All that sessions with `lacksLabTools` can run. */
const EARLIER_COMMANDS =
  /^(ip|status|start|service (?!list( |$))\S+|addons enable (ingress|metrics-server)|image load)( |$)/;
const EARLIER_FLAGS = 'p profile all purge c cleanup bind-address n node';

const hints: ReadonlyMap<string, string> = new Map([
  ['dashboard', 'The cluster diagram shows the same objects.'],
  ['mount', 'Copy the files to the node with scp FILE... NODE:FOLDER.'],
  ['cp', 'Copy the file to the node with scp.'],
  ['logs', 'Run minikube ssh -- journalctl -u kubelet.'],
]);

/**
 * The minikube commands that courses use.
 * Differs: outside the `minikube` preset, `minikube` doesn't create, stop or delete the cluster, `minikube ip` is the
 * first worker node, and the ingress addon listens on node ports 30080 and 30443 instead of ports 80 and 443.
 */
export const minikubeTool = (workstation: Workstation): Tool =>
  function* (call) {
    const letters = call.words.includes('start') ? 'npbvodmcg' : 'npbvotf';
    const { options, rest } = optionsOf(call.words, letters, VALUED_FLAGS);
    const [name = 'help', ...args] = rest;
    if (name === 'kubectl') {
      const words = call.words.slice(call.words.indexOf(name) + 1);
      return yield* call.call([name, ...words.slice(Number(words[0] === '--'))]);
    }
    if (name === 'help' || options.last('h', 'help'))
      return (call.out(`Kubeglass simulates minikube ${SUPPORTED}.\n`), 0);
    const [run, flags] = commands.get(name) ?? [];
    if (!run && !OTHER_COMMANDS.includes(name)) {
      call.err(`Error: unknown command "${name}" for "minikube"\nRun 'minikube --help' for usage.\n`);
      return exitCodes.MK_USAGE;
    }
    if (!run) return fail(call, `${name} is not simulated. ${hints.get(name) ?? `You can use ${SUPPORTED}.`}`);
    const flagBesides = (known: string): string | undefined =>
      [...options.keys()].find((one) => !splitNames(known).includes(one));
    const wasKnown = EARLIER_COMMANDS.test(rest.join(' ')) && !flagBesides(name === 'service' ? 'n namespace url' : '');
    if (call.world.leniency?.lacksLabTools && !wasKnown) return fail(call, TOO_EARLY);
    // These lines used to fail, and would now stop or erase the cluster, or take the input that follows them.
    if (isEarlier(workstation) && /^(stop|delete|tunnel|ssh)$/.test(name) && flagBesides(EARLIER_FLAGS))
      return fail(call, TOO_EARLY);
    const invocation = { ...workstation, call, args, options };
    return checkFlags(invocation, name, flags) ?? (yield* run(invocation));
  };

/** Prints the flags' notes, and drops those that are `false`. Returns an exit code if the command can't run. */
function checkFlags(invocation: Invocation, command: string, flags = globalFlagSupport): number | undefined {
  const { call, options } = invocation;
  for (const [name, value] of options) {
    const flag = name.length === 1 ? `-${name}` : `--${name}`;
    if (globalFlagSupport.check(flag).status !== 'unknown') continue;
    const verdict = flags.check(flag);
    if (verdict.status === 'unknown') {
      const what = name.length === 1 ? `shorthand flag: '${name}' in ${flag}` : `flag: ${flag}`;
      call.err(`Error: unknown ${what}\nSee 'minikube ${command} --help' for usage.\n`);
      return exitCodes.MK_USAGE;
    }
    if (value === 'false') {
      if (/^(overwrite|worker|cni|install-addons)$/.test(name)) call.err(`${notSimulatedNote(`${flag}=false`)}\n`);
      options.delete(name);
      continue;
    }
    if (verdict.note) call.err(`${verdict.note}\n`);
    if (verdict.status === 'unsupported') return 1;
  }
  if (profileOf(invocation) !== 'minikube')
    call.err(
      `${notSimulatedNote('a second cluster', 'every profile that you start is the "minikube" cluster, and deleting one erases that cluster')}\n`,
    );
  return undefined;
}

function* profile({ call, cluster, args: [name = 'minikube'] }: Invocation): Process<number> {
  if (name === 'minikube') return (call.out('minikube\n'), 0);
  if (name !== 'list') return fail(call, 'only the "minikube" profile is simulated.');
  const names = [...(minikubeOf(cluster)?.profiles ?? ['minikube'])];
  if (names.length === 0) return fail(call, 'no profile was found. Create one with minikube start.');
  const state = mainNode(cluster)?.machine.powered ? 'Running' : 'Stopped';
  const rows = names.map((one) => [one, cluster.release.gitVersion, state, String(nodesOf(cluster).length)]);
  return (call.out(table([['Profile', 'Version', 'Status', 'Nodes'], ...rows])), 0);
}

function* updateContext(invocation: Invocation): Process<number> {
  const { call, cluster } = invocation;
  if (!cluster.topology.minikube) return fail(call, `update-context is not simulated in this cluster. ${USE_PRESET}`);
  if (isEarlier(invocation)) return fail(call, TOO_EARLY);
  updateKubeconfig(invocation, 'add');
  return (call.out('* Current context is "minikube"\n'), 0);
}

function* config({ call, cluster }: Invocation): Process<number> {
  return (call.err(`${notSimulatedNote('minikube config')}\n`), Number(refuses(cluster.engine.leniency, 9)));
}

function* version({ call, options }: Invocation): Process<number> {
  return (call.out(`${options.has('short') ? '' : 'minikube version: '}v1.37.0+kubeglass\n`), 0);
}
