import type { Process } from '../../engine/index.ts';
import type { Host } from '../assembly/assembly.ts';
import { exit, fill, flagValue, type Invocation, refuseFormat } from './command.ts';
import { hasContext } from './kubeconfig.ts';
import { withNode } from './node-commands.ts';
import { mainNode, nodesOf } from './nodes.ts';
import { isOff, isServing } from './preconditions.ts';

const stateOf = (isRunning: boolean): string => (isRunning ? 'Running' : 'Stopped');

function statusOf(invocation: Invocation, host: Host, isApiUp: boolean) {
  const { minikube } = invocation.cluster.topology;
  const isWorker = host !== mainNode(invocation.cluster);
  const kubeconfig = !minikube || hasContext(invocation) ? 'Configured' : 'Misconfigured';
  const ofWorker = host.machine.powered ? 'Irrelevant' : 'Stopped';
  return {
    Name: minikube || isWorker ? host.machine.name : 'minikube',
    Host: stateOf(host.machine.powered),
    Kubelet: stateOf(host.actors.some(({ component, alive }) => component === 'kubelet' && alive)),
    APIServer: isWorker ? ofWorker : stateOf(isApiUp),
    Kubeconfig: isWorker ? ofWorker : isOff(invocation) ? 'Stopped' : kubeconfig,
    Worker: isWorker,
  };
}
type Status = ReturnType<typeof statusOf>;

function textOf(one: Status): string {
  const machine = `host: ${one.Host}\nkubelet: ${one.Kubelet}\n`;
  if (one.Worker) return `${one.Name}\ntype: Worker\n${machine}\n`;
  const advice =
    one.Kubeconfig === 'Misconfigured' ? 'To fix the kubectl context, run `minikube update-context`\n' : '';
  return `${one.Name}\ntype: Control Plane\n${machine}apiserver: ${one.APIServer}\nkubeconfig: ${one.Kubeconfig}\n\n${advice}`;
}

/**
 * The exit code is the sum of 1 for a host, 2 for a kubelet or the API server, and 4 for a kubeconfig that isn't
 * working. Source: minikube cmd/minikube/cmd/status.go.
 */
export const status = withNode(function* (invocation, chosen): Process<number> {
  const { call, cluster, options } = invocation;
  const [format, output = 'text'] = [
    flagValue(options, 'f', 'format'),
    flagValue(options, 'o', 'output')?.toLowerCase(),
  ];
  if (format !== undefined && output !== 'text')
    return exit(call, 'MK_USAGE', 'Cannot use both --output and --format options');
  if (output !== 'text' && output !== 'json')
    return exit(call, 'MK_USAGE', `invalid output format: ${output}. Valid values: 'text', 'json'`);
  const hosts = cluster.topology.minikube && !options.last('n', 'node', 'f', 'format') ? nodesOf(cluster) : [chosen];
  const isApiUp = yield* isServing(invocation);
  const all = hosts.map((host) => statusOf(invocation, host, isApiUp));
  const text = format === undefined ? all.map(textOf).join('') : fill(format, all[0]);
  if (text === undefined) return refuseFormat(call, Object.keys(all[0]));
  call.out(output === 'json' ? JSON.stringify(all.length === 1 ? all[0] : all) : text);
  const fails = (...fields: (keyof Status)[]): number =>
    Number(all.some((one) => fields.some((field) => one[field] === 'Stopped' || one[field] === 'Misconfigured')));
  return fails('Host') + 2 * fails('Kubelet', 'APIServer') + 4 * fails('Kubeconfig');
});
