import { MAX_DETAILED_NODES } from '../../../protocol/records/fleet.ts';
import type { Process } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import type { Host } from '../assembly/assembly.ts';
import { type Command, exit, fail, flagValue, type Invocation, isEarlier, TOO_EARLY, USE_PRESET } from './command.ts';
import { minikubeOf } from './lifecycle.ts';
import { mainNode, nodesOf } from './nodes.ts';
import { needs } from './preconditions.ts';
import { startWith } from './start.ts';

/** Runs a command for the named node, the one in `--node`, or the main one. `m02` stands for `minikube-m02`. */
export const withNode = (run: (invocation: Invocation, host: Host) => Process<number>, name?: string): Command =>
  function* (invocation) {
    const { call, cluster, options } = invocation;
    const wanted = name ?? flagValue(options, 'n', 'node');
    const isWanted = ({ machine }: Host): boolean => [wanted, `minikube-${wanted}`].includes(machine.name);
    const host = wanted ? nodesOf(cluster).find(isWanted) : mainNode(cluster);
    if (host) return yield* run(invocation, host);
    return exit(call, 'GUEST_NODE_RETRIEVE', `retrieving node: Could not find node ${wanted ?? 'minikube'}`);
  };

export const ip = withNode(function* ({ call }, { machine }) {
  return (call.out(`${hostAddress(machine.name)}\n`), 0);
});

export const ssh = withNode(function* ({ call, args }, { machine }) {
  const exitCode = yield* call.call(['ssh', '-tt', machine.name, ...args]);
  return exitCode === 0 ? 0 : (call.err(`ssh: Process exited with status ${exitCode}\n`), 1);
});

function* add(invocation: Invocation): Process<number> {
  const { call, cluster } = invocation;
  const [minikube, count] = [minikubeOf(cluster), nodesOf(cluster).length + 1];
  if (!minikube || isEarlier(invocation) || count > MAX_DETAILED_NODES) return yield* startWith(invocation, count);
  minikube.growTo(count);
  const host = nodesOf(cluster).at(-1)!;
  const name = host.machine.name.replace('minikube-', '');
  call.out(`* Adding node ${name} to cluster minikube as [worker]\n`);
  const problem = yield* minikube.changeNode(host, 'start').wait();
  return problem === undefined ? (call.out(`* Successfully added ${name} to minikube!\n`), 0) : fail(call, problem);
}

const change = (verb: 'start' | 'stop' | 'delete', name: string): Command =>
  withNode(function* ({ call, cluster }, host) {
    const minikube = minikubeOf(cluster);
    if (!minikube) return fail(call, `node ${verb} is not simulated in this cluster. ${USE_PRESET}`);
    if (verb === 'delete' && host === mainNode(cluster))
      return fail(call, 'deleting the control plane node is not simulated. Run minikube delete.');
    const problem = yield* minikube.changeNode(host, verb).wait();
    const done = {
      start: `Successfully started node ${host.machine.name}!`,
      stop: `Successfully stopped node ${host.machine.name}`,
      delete: `Node ${name} was successfully deleted.`,
    };
    return problem === undefined ? (call.out(`* ${done[verb]}\n`), 0) : fail(call, problem);
  }, name);

export function* node(invocation: Invocation): Process<number> {
  const { call, cluster } = invocation;
  const [verb, name] = invocation.args;
  if (verb === 'add') return yield* needs('apiserver', add)(invocation);
  if (verb === 'list') {
    for (const { machine } of nodesOf(cluster)) call.out(`${machine.name}\t${hostAddress(machine.name)}\n`);
    return 0;
  }
  if (verb !== 'start' && verb !== 'stop' && verb !== 'delete')
    return exit(call, 'MK_USAGE', 'Usage: minikube node [add|start|stop|delete|list]');
  if (!name) return exit(call, 'MK_USAGE', `Usage: minikube node ${verb} [name]`);
  if (isEarlier(invocation)) return fail(call, TOO_EARLY);
  return yield* needs(verb === 'delete' ? 'apiserver' : 'profile', change(verb, name))(invocation);
}
