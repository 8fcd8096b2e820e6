import { notSimulatedNote, splitNames } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import type { Tool } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import { silentKubectl } from '../kubectl/silent-kubectl.ts';
import { addons } from './addons.ts';
import { type Command, fail, flagValue, type Invocation, table, type Workstation } from './command.ts';
import { dockerEnv, image } from './images.ts';
import { mainNode, nodesOf } from './nodes.ts';
import { service, tunnel } from './services.ts';
import { deleteCluster, start, startWith, stop } from './start.ts';

/** Each command, and its flags besides `--profile`. `start` checks its own. */
const commands = new Map(
  Object.entries<readonly [run: Command, flags?: string]>({
    start: [start],
    status: [status],
    stop: [stop, 'all'],
    delete: [deleteCluster, 'all purge'],
    ip: [ip, 'n node'],
    service: [service, 'n namespace url all https'],
    tunnel: [tunnel, 'c cleanup bind-address'],
    addons: [addons],
    image: [image, 't tag f file overwrite daemon all'],
    cache: [image],
    'docker-env': [dockerEnv, 'u unset shell'],
    ssh: [ssh, 'n node'],
    node: [node, 'worker'],
    profile: [profile],
    config: [config],
    version: [version, 'short'],
  }),
);
const SUPPORTED = `${[...commands.keys()].join(', ')} and kubectl`;
const VALUED_FLAGS = splitNames('namespace profile node nodes addons tag file shell bind-address');
/** All that sessions with `lacksLabTools` can run. */
const EARLIER_COMMANDS =
  /^(ip|status|start|service (?!list( |$))\S+|addons enable (ingress|metrics-server)|image load)( |$)/;

const hints: ReadonlyMap<string, string> = new Map([
  ['dashboard', 'The cluster diagram shows the same objects.'],
  ['mount', 'Copy the files to the node with scp -r.'],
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
    const { options, rest } = optionsOf(call.words, call.words.includes('start') ? 'npdmcbvgo' : 'nptf', VALUED_FLAGS);
    const [name = 'help', ...args] = rest;
    if (name === 'kubectl') {
      const words = call.words.slice(call.words.indexOf(name) + 1);
      return yield* call.call([name, ...words.slice(Number(words[0] === '--'))]);
    }
    if (name === 'help' || options.has('help')) return (call.out(`Kubeglass simulates minikube ${SUPPORTED}.\n`), 0);
    const [run, flags] = commands.get(name) ?? [];
    if (!run) return fail(call, `${name} is not simulated. ${hints.get(name) ?? `You can use ${SUPPORTED}.`}`);
    const flagBesides = (known: string): string | undefined =>
      [...options.keys()].find((one) => !splitNames(known).includes(one));
    const isEarlier =
      EARLIER_COMMANDS.test(rest.join(' ')) && !flagBesides(name === 'service' ? 'n namespace url' : '');
    if (call.world.leniency?.lacksLabTools && !isEarlier)
      return fail(call, 'this session was saved before that command was simulated. Start a new cluster to use it.');
    const flag = name === 'start' ? undefined : flagBesides(`p profile ${flags ?? ''}`);
    if (flag !== undefined) return fail(call, `the flag "${flag}" is not simulated. Run minikube ${name} without it.`);
    return yield* run({ ...workstation, call, args, options });
  };

/** The node in `--node`, which may be just the end of its name, such as `m02`. */
function chosenNode({ cluster, options }: Invocation): string | undefined {
  const wanted = flagValue(options, 'n', 'node');
  const isWanted = (name: string): boolean => name === wanted || name === `minikube-${wanted}`;
  return (wanted ? nodesOf(cluster).find(({ machine }) => isWanted(machine.name)) : mainNode(cluster))?.machine.name;
}

const NO_NODE = 'there is no such node. Run minikube node list.';

function* ip(invocation: Invocation): Process<number> {
  const name = chosenNode(invocation);
  return name ? (invocation.call.out(`${hostAddress(name)}\n`), 0) : fail(invocation.call, NO_NODE);
}

function* ssh(invocation: Invocation): Process<number> {
  const name = chosenNode(invocation);
  return name ? yield* invocation.call.call(['ssh', name, ...invocation.args]) : fail(invocation.call, NO_NODE);
}

function* status({ call, cluster }: Invocation): Process<number> {
  const host = mainNode(cluster);
  const kubelet = host?.actors.find(({ component }) => component === 'kubelet');
  const isOff = cluster.topology.minikube && !host?.machine.powered;
  const isServing = !isOff && (yield* silentKubectl(cluster.assembly, ['get', '--raw', '/readyz'])).exitCode === 0;
  const running = [host?.machine.powered === true, kubelet?.alive === true, isServing];
  const lines = ['host', 'kubelet', 'apiserver'].map((name, i) => `${name}: ${running[i] ? 'Running' : 'Stopped'}\n`);
  call.out(`minikube\ntype: Control Plane\n${lines.join('')}kubeconfig: Configured\n\n`);
  return running.reduce((code, isRunning, i) => code + (isRunning ? 0 : 1 << i), 0);
}

function* node(invocation: Invocation): Process<number> {
  const { call, cluster, args } = invocation;
  if (args[0] === 'add') return yield* startWith(invocation, nodesOf(cluster).length + 1);
  if (args[0] !== 'list')
    return fail(
      call,
      'only "node add" and "node list" are simulated. Power off or remove a node in the cluster diagram.',
    );
  for (const { machine } of nodesOf(cluster)) call.out(`${machine.name}\t${hostAddress(machine.name)}\n`);
  return 0;
}

function* profile({ call, cluster, args: [name = 'minikube'] }: Invocation): Process<number> {
  if (name === 'minikube') return (call.out('minikube\n'), 0);
  if (name !== 'list') return fail(call, 'only the "minikube" profile is simulated.');
  const state = mainNode(cluster)?.machine.powered ? 'Running' : 'Stopped';
  const row = ['minikube', cluster.release.gitVersion, state, String(nodesOf(cluster).length)];
  return (call.out(table([['Profile', 'Version', 'Status', 'Nodes'], row])), 0);
}

function* config({ call }: Invocation): Process<number> {
  return (call.err(`${notSimulatedNote('minikube config')}\n`), 0);
}

function* version({ call, options }: Invocation): Process<number> {
  return (call.out(`${options.has('short') ? '' : 'minikube version: '}v1.37.0+kubeglass\n`), 0);
}
