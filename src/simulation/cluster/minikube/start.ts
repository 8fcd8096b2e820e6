import { MAX_DETAILED_NODES } from '../../../protocol/fleet.ts';
import { enforcesPolicies } from '../../../protocol/topology.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import { silentKubectl } from '../kubectl/silent-kubectl.ts';
import { enableAddon } from './addons.ts';
import { type Command, fail, flagValue, type Invocation, USE_PRESET } from './command.ts';
import { minikubeOf } from './lifecycle.ts';
import { nodesOf } from './nodes.ts';
import { startFlagSupport } from './support.ts';

export function* start(invocation: Invocation): Process<number> {
  const { call, options, cluster } = invocation;
  for (const name of options.keys()) {
    const flag = name.length === 1 ? `-${name}` : `--${name}`;
    const { status, note } = startFlagSupport.check(flag);
    if (status === 'unknown') return fail(call, `unknown flag: ${flag}`);
    if (note) call.err(`${note}\n`);
    if (status === 'unsupported') return 1;
  }
  if (options.has('cni') && !enforcesPolicies(cluster.topology))
    call.err(`${kubeglassNote(`this cluster doesn't enforce NetworkPolicies. ${USE_PRESET}`)}\n`);
  const exitCode = yield* startWith(invocation, Number(flagValue(options, 'n', 'nodes') ?? 1));
  if (exitCode !== 0) return exitCode;
  // As in minikube, an addon that fails doesn't fail the start.
  for (const [, names] of options.all('addons'))
    for (const name of names.split(',')) yield* enableAddon(invocation, name);
  return 0;
}

/** Makes sure that the cluster is running with at least `count` nodes. */
export function* startWith({ call, cluster }: Invocation, count: number): Process<number> {
  if (!Number.isInteger(count) || count < 1 || count > MAX_DETAILED_NODES)
    return fail(call, `the number of nodes must be between 1 and ${MAX_DETAILED_NODES}.`);
  const minikube = minikubeOf(cluster);
  if (!minikube) {
    if (count > nodesOf(cluster).length)
      return fail(call, `adding nodes is not simulated in this cluster. ${USE_PRESET}`);
    if ((yield* silentKubectl(cluster.assembly, ['get', '--raw', '/readyz'])).exitCode !== 0)
      return fail(
        call,
        "the API server isn't responding, and starting a cluster is not simulated. Check the control plane.",
      );
    return (call.out('* The cluster is already running, and kubectl is configured to use it.\n'), 0);
  }
  call.out(`* Preparing Kubernetes ${cluster.release.gitVersion} ...\n`);
  minikube.growTo(count);
  const problem = yield* minikube.start().wait();
  if (problem !== undefined) return fail(call, problem);
  call.out('* Done! kubectl is now configured to use "minikube" cluster and "default" namespace by default\n');
  return 0;
}

const ending = (operation: 'stop' | 'delete', done: string, otherwise: string): Command =>
  function* ({ call, cluster }) {
    const minikube = minikubeOf(cluster);
    if (!minikube) return fail(call, `${operation} is not simulated in this cluster. ${otherwise}`);
    const problem = yield* minikube[operation]().wait();
    return problem === undefined ? (call.out(`* ${done}\n`), 0) : fail(call, problem);
  };

export const stop = ending('stop', 'Stopped the "minikube" cluster.', 'Power off the nodes in the cluster diagram.');
export const deleteCluster = ending(
  'delete',
  'Removed the "minikube" cluster.',
  'To start over, use "Build a cluster".',
);
