import { MAX_DETAILED_NODES } from '../../../protocol/records/fleet.ts';
import { enforcesPolicies } from '../../../protocol/scenarios/topology.ts';
import { refuses } from '../../contracts/leniency.ts';
import { kubeglassNote, notSimulatedNote } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import { applyStoppedAddons, enableAddon, rememberAddons } from './addons.ts';
import { fail, flagValue, type Invocation, isEarlier, profileOf, USE_PRESET } from './command.ts';
import { updateKubeconfig } from './kubeconfig.ts';
import { minikubeOf } from './lifecycle.ts';
import { nodesOf } from './nodes.ts';
import { isMissing, isServing, needs } from './preconditions.ts';

const isValidCount = (count: number): boolean => Number.isInteger(count) && count >= 1 && count <= MAX_DETAILED_NODES;

/** `--nodes` applies only to a new profile. For an existing one, minikube warns and starts the nodes that it has. */
function nodeCount(invocation: Invocation): number {
  const { call, options, cluster } = invocation;
  const given = flagValue(options, 'n', 'nodes');
  const count = Number(given ?? 1);
  const isFixed = cluster.topology.minikube && !isMissing(invocation) && !isEarlier(invocation);
  if (given === undefined || !isFixed || !isValidCount(count)) return count;
  call.err(
    "! You cannot change the number of nodes for an existing minikube cluster. Please use 'minikube node add' to add nodes to an existing cluster.\n",
  );
  const advice = `this cluster already exists. To erase it and start over, run \`minikube delete\` and then \`minikube start --nodes ${count}\`.`;
  if (count !== nodesOf(cluster).length) call.err(`${kubeglassNote(advice)}\n`);
  return 1;
}

export function* start(invocation: Invocation): Process<number> {
  const { call, options, cluster } = invocation;
  const [cni = '', isEnforced] = [flagValue(options, 'cni'), enforcesPolicies(cluster.topology)];
  const difference = isEnforced
    ? 'enforces NetworkPolicies. Leave out --cni.'
    : `ignores NetworkPolicies. ${USE_PRESET}`;
  if ((isEnforced ? /^(bridge|flannel|false)$/ : /calico|cilium/).test(cni) && refuses(cluster.engine.leniency, 9))
    return fail(call, `--cni=${cni} is not simulated in this cluster, whose network plugin ${difference}`);
  const exitCode = yield* startWith(invocation, nodeCount(invocation));
  if (exitCode !== 0) return exitCode;
  // As in minikube, an addon that fails doesn't fail the start.
  for (const [, names] of options.all('addons'))
    for (const name of names.split(',')) yield* enableAddon(invocation, name);
  return 0;
}

/** Makes sure that the cluster is running with at least `count` nodes. */
export function* startWith(invocation: Invocation, count: number): Process<number> {
  const { call, cluster, options } = invocation;
  if (!isValidCount(count)) return fail(call, `the number of nodes must be between 1 and ${MAX_DETAILED_NODES}.`);
  const minikube = minikubeOf(cluster);
  if (!minikube) {
    if (count > nodesOf(cluster).length)
      return fail(call, `adding nodes is not simulated in this cluster. ${USE_PRESET}`);
    if (!(yield* isServing(invocation)))
      return fail(
        call,
        "the API server isn't responding, and starting a cluster is not simulated. Check the control plane.",
      );
    if (options.has('namespace')) call.err(`${notSimulatedNote('--namespace in this cluster')}\n`);
    return (call.out('* The cluster is already running, and kubectl is configured to use it.\n'), 0);
  }
  call.out(`* Preparing Kubernetes ${cluster.release.gitVersion} ...\n`);
  minikube.profiles.add('minikube').add(profileOf(invocation));
  updateKubeconfig(invocation, 'add');
  minikube.growTo(count);
  const problem = yield* minikube.start().wait();
  if (problem !== undefined) return fail(call, problem);
  yield* applyStoppedAddons(invocation);
  const namespace = flagValue(options, 'namespace') ?? 'default';
  call.out(
    options.has('keep-context')
      ? '* To connect to this cluster, use:  --context=minikube\n'
      : `* Done! kubectl is now configured to use "minikube" cluster and "${namespace}" namespace by default\n`,
  );
  return 0;
}

export function* stop(invocation: Invocation): Process<number> {
  if (invocation.options.has('all') && isMissing(invocation)) return 0;
  return yield* needs('profile', stopNodes)(invocation);
}

function* stopNodes(invocation: Invocation): Process<number> {
  const { call, cluster, options } = invocation;
  const minikube = minikubeOf(cluster);
  if (!minikube)
    return fail(call, 'stop is not simulated in this cluster. Power off the nodes in the cluster diagram.');
  if (!isEarlier(invocation) && (yield* isServing(invocation))) yield* rememberAddons(invocation);
  const nodes = nodesOf(cluster).toReversed();
  for (const { machine } of nodes) call.out(`* Stopping node "${machine.name}"  ...\n`);
  yield* minikube.stop().wait();
  if (!options.has('keep-context-active')) updateKubeconfig(invocation, 'remove');
  return (call.out(`* ${nodes.length} ${nodes.length === 1 ? 'node' : 'nodes'} stopped.\n`), 0);
}

export function* deleteCluster(invocation: Invocation): Process<number> {
  const { call, cluster, options } = invocation;
  const [minikube, profile] = [minikubeOf(cluster), profileOf(invocation)];
  if (!minikube) return fail(call, 'delete is not simulated in this cluster. To start over, use "Build a cluster".');
  if (isMissing(invocation) && !options.has('all'))
    call.out(`* "${profile}" profile does not exist, trying anyways.\n`);
  else {
    updateKubeconfig(invocation, 'remove');
    const problem = yield* minikube.delete().wait();
    if (problem !== undefined) return fail(call, problem);
  }
  return (call.out(`* Removed all traces of the "${profile}" cluster.\n`), 0);
}
