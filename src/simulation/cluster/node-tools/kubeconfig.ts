import type { KubectlContext } from '../../components/kubectl/index.ts';
import { refuses } from '../../contracts/leniency.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import { hostAddress } from '../../linux/index.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import type { Assembly } from '../assembly/assembly.ts';
import { dialError, serverOf, splitUrl } from '../configuration/kubeconfig.ts';
import { PRESET_SERVER } from '../configuration/kubelet-unit.ts';
import { noSuchFile, StartError } from '../configuration/messages.ts';

const ROOT_KUBECONFIG = '/root/.kube/config';
/** A cluster that kubeadm didn't create has no kubeconfig files on its machines, but kubectl accepts these paths. */
const IMPLIED = [ROOT_KUBECONFIG, '/etc/kubernetes/admin.conf'];

/** Commands that don't contact the API server. */
const OFFLINE = /^(config|completion|help|kustomize|options|plugin|)$/;

type Servers = Pick<Assembly, 'kubeadmComponents' | 'apiservers'>;
type Found = Pick<KubectlContext, 'kubeconfig' | 'isKubeconfigNew'> | { readonly error: string };

const refused = (address: string): string =>
  `The connection to the server ${address} was refused - did you specify the right host or port?`;

/**
 * The kubeconfig that kubectl uses (`--kubeconfig`, `$KUBECONFIG` or the default), or why it can't be used.
 * `preconfigured` is the default on the terminal's own machine, which works even if the file doesn't exist.
 * Differs: kubectl acts as the cluster administrator with any kubeconfig that has the right server and no token. It
 * doesn't merge several kubeconfig files.
 */
export function findKubeconfig(
  call: ToolCall,
  servers: Servers,
  preconfigured?: string,
  minikube?: { readonly isStopped: boolean },
): Found {
  const isLenient = !refuses(call.world.leniency, 3);
  if (isLenient && preconfigured) return { kubeconfig: preconfigured };
  const { options, rest } = optionsOf(call.words, 'n', ['kubeconfig', 'context', 'namespace']);
  const given = options.get('kubeconfig');
  const listed = (given ? [given] : (call.variables.get('KUBECONFIG') ?? '').split(':')).filter(Boolean);
  const paths = [...new Set(listed.map((path) => call.path(path)))];
  if (paths.length === 0) paths.push(preconfigured ?? ROOT_KUBECONFIG);
  const implied = preconfigured ? [preconfigured] : servers.kubeadmComponents ? [] : IMPLIED;
  const exists = (path: string): boolean => call.files.read(path) !== undefined;
  const usable = paths.filter((path) => exists(path) || implied.includes(path));
  if (usable.length > 1 && !isLenient)
    return { error: "error: Kubeglass doesn't simulate merging kubeconfig files. Set KUBECONFIG to one file." };
  const isOffline = OFFLINE.test(rest[0] ?? '') || ['client', 'help', 'h'].some((name) => options.has(name));
  if (usable.length === 0) {
    if (isOffline) return { kubeconfig: paths[0], isKubeconfigNew: true };
    return { error: given ? `error: ${noSuchFile(given, 'stat')}` : refused('localhost:8080') };
  }
  const [kubeconfig] = usable;
  if (isOffline || isLenient || !exists(kubeconfig)) return { kubeconfig };
  const error = connectionError(call, servers, kubeconfig, options.get('context'), preconfigured !== undefined);
  // `minikube stop` removes its context, and kubectl then tries its default address.
  const lacksContext = error?.includes('no configuration has been provided');
  if (minikube && (lacksContext || (minikube.isStopped && error === undefined))) {
    if (options.get('dry-run') === 'client' && /^(create|run)$/.test(rest[0]) && !options.last('f', 'filename', 'k'))
      return { kubeconfig };
    const address = lacksContext ? 'localhost:8080' : `${hostAddress(servers.apiservers[0].machine.name)}:6443`;
    const cause = minikube.isStopped ? "the cluster isn't running" : 'kubectl has no context for the cluster';
    return { error: `${refused(address)}\n${kubeglassNote(`${cause}. Run \`minikube start\`.`)}` };
  }
  return error === undefined ? { kubeconfig } : { error };
}

function connectionError(
  call: ToolCall,
  servers: Servers,
  path: string,
  context: string | undefined,
  isTerminal: boolean,
): string | undefined {
  const controlPlanes =
    servers.kubeadmComponents?.controlPlanes ?? new Set(servers.apiservers.map(({ machine }) => machine));
  try {
    const server = serverOf(path, (file) => call.files.read(file), context);
    // The terminal's own kubeconfig has this address, wherever the control plane runs.
    if (server === PRESET_SERVER && isTerminal) return undefined;
    const { host, port } = splitUrl(server);
    const local = server.replace(/\/\/(127\.0\.0\.1|localhost):/, `//${call.world.hostname}:`);
    return dialError(local, { controlPlanes }) && refused(`${host}:${port}`);
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    // kubectl has its own message for an unknown --context.
    return context && error.message.includes('context was not found') ? undefined : `error: ${error.message}`;
  }
}
