import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { Process } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import { silentKubectl } from '../kubectl/silent-kubectl.ts';
import { fail, flagValue, type Invocation, table, USE_PRESET } from './command.ts';
import { minikubeOf } from './lifecycle.ts';
import { mainNode } from './nodes.ts';

function urlsOf({ cluster, options }: Invocation, { spec }: Service): string[] {
  const node = mainNode(cluster)?.machine.name;
  const scheme = options.has('https') ? 'https' : 'http';
  return (spec?.ports ?? []).flatMap(({ nodePort }) =>
    node && nodePort ? `${scheme}://${hostAddress(node)}:${nodePort}` : [],
  );
}

export function* service(invocation: Invocation): Process<number> {
  const { call, cluster, options, args } = invocation;
  const isList = args[0] === 'list' || options.has('all');
  if (args.length === 0 && !isList) return fail(call, 'run minikube service NAME, or minikube service list.');
  const namespace = flagValue(options, 'n', 'namespace') ?? (args[0] === 'list' ? undefined : 'default');
  const which = [...(isList ? [] : [args[0]]), ...(namespace === undefined ? ['-A'] : ['-n', namespace])];
  const { exitCode, stdout, stderr } = yield* silentKubectl(cluster.assembly, [
    'get',
    'service',
    ...which,
    '-o',
    'json',
  ]);
  if (exitCode !== 0) return fail(call, stderr.trim());
  if (isList) {
    const rows = (JSON.parse(stdout) as { items: Service[] }).items.map((one) => [
      one.metadata!.namespace!,
      one.metadata!.name!,
      urlsOf(invocation, one).join(' ') || 'No node port',
    ]);
    return (call.out(table([['NAMESPACE', 'NAME', 'URL'], ...rows])), 0);
  }
  const urls = urlsOf(invocation, JSON.parse(stdout) as Service);
  if (urls.length === 0)
    return fail(
      call,
      `service ${namespace}/${args[0]} has no node port. Use kubectl port-forward, or the type NodePort.`,
    );
  call.out(urls.map((url) => `${url}\n`).join(''));
  if (options.has('url')) return 0;
  call.out(`* Opening service ${namespace}/${args[0]} in the Browser tab...\n`);
  invocation.openInBrowser(urls[0]);
  return 0;
}

export function* tunnel({ call, cluster }: Invocation): Process<number> {
  const minikube = minikubeOf(cluster);
  if (!minikube) return fail(call, `tunnel is not simulated in this cluster. ${USE_PRESET}`);
  call.out(
    '* Tunnel successfully started\n* LoadBalancer Services have an external IP for as long as this command runs.\n',
  );
  return yield* minikube.loadBalancers.tunnel();
}
