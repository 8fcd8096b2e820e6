import type { Process } from '../../engine/index.ts';
import { ingressManifest, minikubeIngressManifest } from '../../userland/ingress-nginx/manifest.ts';
import { silentKubectl } from '../kubectl/silent-kubectl.ts';
import { fail, type Invocation, table } from './command.ts';

const METRICS_URL = 'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';
const CONTROLLER = ['deployment/ingress-nginx-controller', '-n', 'ingress-nginx'];

/** What `kubectl get` finds if an addon is enabled. */
const evidence: ReadonlyMap<string, readonly string[]> = new Map([
  ['default-storageclass', ['storageclass/standard']],
  ['ingress', CONTROLLER],
  ['metrics-server', ['apiservice/v1beta1.metrics.k8s.io']],
  ['storage-provisioner', ['storageclass/standard']],
]);

const alternatives: ReadonlyMap<string, string> = new Map([
  ['dashboard', 'The cluster diagram shows the same objects.'],
  ['ingress-dns', 'Add the host name and the address from minikube ip to /etc/hosts.'],
  ['registry', 'Run minikube image load, or push the image to you/NAME.'],
]);

function* exists({ cluster }: Invocation, what: readonly string[]): Process<boolean> {
  return (yield* silentKubectl(cluster.assembly, ['get', ...what])).exitCode === 0;
}

/** Prints kubectl's error, if it fails. */
function* succeeds({ call, cluster }: Invocation, argv: readonly string[], stdin?: string): Process<boolean> {
  const { exitCode, stderr } = yield* silentKubectl(cluster.assembly, argv, stdin);
  if (exitCode !== 0) fail(call, stderr.trim());
  return exitCode === 0;
}

const manifestFor = ({ cluster }: Invocation): string =>
  cluster.topology.minikube ? minikubeIngressManifest() : ingressManifest(false);

const hasBuiltInMetrics = ({ cluster }: Invocation): boolean =>
  [...cluster.assembly.actors.values()].some(({ component }) => component === 'metrics-server');

export function* enableAddon(invocation: Invocation, name: string): Process<number> {
  const { call, cluster } = invocation;
  if (name === 'metrics-server') {
    const isServed =
      hasBuiltInMetrics(invocation) && (yield* exists(invocation, ['--raw', '/apis/metrics.k8s.io/v1beta1']));
    if (!isServed && !(yield* succeeds(invocation, ['apply', '-f', METRICS_URL]))) return 1;
  } else if (name === 'ingress') {
    const isInstalled = yield* exists(invocation, CONTROLLER);
    call.out('* Verifying ingress addon...\n');
    if (!isInstalled && !(yield* succeeds(invocation, ['apply', '-f', '-'], manifestFor(invocation)))) return 1;
    if (!(yield* succeeds(invocation, ['rollout', 'status', ...CONTROLLER, '--timeout=6m']))) return 1;
    if (!cluster.topology.minikube)
      call.out('* In Kubeglass, the controller listens on port 30080 instead of 80: curl $(minikube ip):30080\n');
  } else if (!evidence.has(name) || !(yield* exists(invocation, evidence.get(name)!)))
    return fail(
      call,
      `the "${name}" addon is not simulated. ${alternatives.get(name) ?? 'You can enable ingress and metrics-server.'}`,
    );
  return (call.out(`* The '${name}' addon is enabled\n`), 0);
}

function* disableAddon(invocation: Invocation, name: string): Process<number> {
  const { call } = invocation;
  if (name !== 'ingress' && (name !== 'metrics-server' || hasBuiltInMetrics(invocation)))
    return fail(call, `disabling the "${name}" addon is not simulated in this cluster.`);
  const argv = ['delete', '--ignore-not-found', '-f', name === 'ingress' ? '-' : METRICS_URL];
  if (!(yield* succeeds(invocation, argv, manifestFor(invocation)))) return 1;
  return (call.out(`* The '${name}' addon is disabled\n`), 0);
}

export function* addons(invocation: Invocation): Process<number> {
  const { call, args } = invocation;
  if (args.length > 1 && args[0] === 'enable') return yield* enableAddon(invocation, args[1]);
  if (args.length > 1 && args[0] === 'disable') return yield* disableAddon(invocation, args[1]);
  if (args[0] !== 'list') return fail(call, 'run minikube addons list, enable NAME or disable NAME.');
  const rows = [['ADDON NAME', 'PROFILE', 'STATUS']];
  for (const [name, what] of evidence)
    rows.push([name, 'minikube', (yield* exists(invocation, what)) ? 'enabled' : 'disabled']);
  return (call.out(table(rows)), 0);
}
