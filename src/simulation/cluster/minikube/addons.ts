import type { Process } from '../../engine/index.ts';
import { ingressManifest, minikubeIngressManifest } from '../../userland/ingress-nginx/manifest.ts';
import { silentKubectl } from '../kubectl/silent-kubectl.ts';
import { exit, fail, type Invocation, isEarlier, table, USE_PRESET } from './command.ts';
import { minikubeOf } from './lifecycle.ts';
import { isOff, needs } from './preconditions.ts';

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

const refuseAddon = ({ call }: Invocation, name: string): number =>
  fail(
    call,
    `the "${name}" addon is not simulated. ${alternatives.get(name) ?? 'You can enable ingress and metrics-server.'}`,
  );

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
  } else if (!evidence.has(name)) return refuseAddon(invocation, name);
  else if (!(yield* exists(invocation, evidence.get(name)!)))
    return fail(call, `this cluster has no "standard" StorageClass, and adding it is not simulated. ${USE_PRESET}`);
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

function* addonStates(invocation: Invocation): Process<Map<string, boolean>> {
  const states = new Map<string, boolean>();
  for (const [name, what] of evidence) states.set(name, yield* exists(invocation, what));
  return states;
}

/** Call this before stopping, so that addons can be listed and changed without the API server. */
export function* rememberAddons(invocation: Invocation): Process<void> {
  minikubeOf(invocation.cluster)!.stoppedAddons = yield* addonStates(invocation);
}

/** Enables and disables the addons that were changed while the cluster was stopped. */
export function* applyStoppedAddons(invocation: Invocation): Process<void> {
  const changes = minikubeOf(invocation.cluster)!.addonChanges;
  minikubeOf(invocation.cluster)!.stoppedAddons = undefined;
  for (const [name, isEnabled] of changes) yield* (isEnabled ? enableAddon : disableAddon)(invocation, name);
  changes.clear();
}

function list({ call }: Invocation, states: ReadonlyMap<string, boolean>): number {
  const rows = [...states].map(([name, isEnabled]) => [name, 'minikube', isEnabled ? 'enabled' : 'disabled']);
  return (call.out(table([['ADDON NAME', 'PROFILE', 'STATUS'], ...rows])), 0);
}

function* whileRunning(invocation: Invocation): Process<number> {
  const [verb, name] = invocation.args;
  if (verb === 'list') return list(invocation, yield* addonStates(invocation));
  return yield* (verb === 'enable' ? enableAddon : disableAddon)(invocation, name);
}

export function* addons(invocation: Invocation): Process<number> {
  const { call, args, cluster } = invocation;
  const [verb, name] = args;
  if (!/^(list|enable|disable)$/.test(verb))
    return fail(call, 'only "addons list", "enable NAME" and "disable NAME" are simulated.');
  if (verb !== 'list' && (args.length < 2 || (args.length > 2 && !isEarlier(invocation))))
    return exit(call, 'MK_USAGE', `usage: minikube addons ${verb} ADDON_NAME`);
  const minikube = minikubeOf(cluster);
  if (!minikube?.stoppedAddons || !isOff(invocation)) return yield* needs('host', whileRunning)(invocation);
  if (verb === 'list') return list(invocation, new Map([...minikube.stoppedAddons, ...minikube.addonChanges]));
  if (!evidence.has(name)) return refuseAddon(invocation, name);
  minikube.addonChanges.set(name, verb === 'enable');
  return (call.out(`* The '${name}' addon is ${verb}d\n`), 0);
}
