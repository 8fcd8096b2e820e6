import { toYaml, tryYaml } from '../../../yaml/index.ts';
import { initialKubeconfig, type Kubeconfig } from '../../components/kubectl/commands/config/kubeconfig.ts';
import { hostAddress } from '../../linux/index.ts';
import { HOME, type ToolCall } from '../../userland/terminal/index.ts';
import { flagValue, type Invocation, isEarlier } from './command.ts';

const NAME = 'minikube';
type Entry = { readonly name?: unknown } | null;

export function minikubeConfig(node: string, namespace = 'default'): Kubeconfig {
  const config = initialKubeconfig();
  const cluster = { ...config.clusters[0].cluster, server: `https://${hostAddress(node)}:6443` };
  return {
    ...config,
    clusters: [{ name: NAME, cluster }],
    users: [{ ...config.users[0], name: NAME }],
    contexts: [{ name: NAME, context: { cluster: NAME, namespace, user: NAME } }],
    'current-context': NAME,
  };
}

const pathOf = (call: ToolCall): string =>
  call.path(call.variables.get('KUBECONFIG')?.split(':').find(Boolean) ?? `${HOME}/.kube/config`);

const entriesOf = (list: unknown): Entry[] => (Array.isArray(list) ? (list as Entry[]) : []);

/** Undefined if the file isn't a YAML mapping. */
function read(call: ToolCall): Record<string, unknown> | undefined {
  const parsed = tryYaml(call.files.read(pathOf(call)) ?? '');
  if ('error' in parsed || typeof parsed.value !== 'object' || Array.isArray(parsed.value)) return undefined;
  return { apiVersion: 'v1', kind: 'Config', ...parsed.value };
}

export const hasContext = ({ call }: Invocation): boolean =>
  entriesOf(read(call)?.['clusters']).some((entry) => entry?.name === NAME);

/** Adds or removes minikube's cluster, user and context, and keeps the others. An invalid file is left as it is. */
export function updateKubeconfig(invocation: Invocation, change: 'add' | 'remove'): void {
  const { call, cluster, options } = invocation;
  const config = read(call);
  if (!config || !cluster.topology.minikube || isEarlier(invocation)) return;
  const own = minikubeConfig(cluster.topology.nodes[0].name, flagValue(options, 'namespace'));
  for (const key of ['clusters', 'users', 'contexts'] as const)
    config[key] = [
      ...entriesOf(config[key]).filter((one) => one?.name !== NAME),
      ...(change === 'add' ? own[key] : []),
    ];
  if (change === 'add' && !options.has('keep-context')) config['current-context'] = NAME;
  if (change === 'remove' && config['current-context'] === NAME) config['current-context'] = '';
  call.files.write(pathOf(call), toYaml(config), false);
}
