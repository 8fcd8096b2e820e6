import type { Container } from 'kubernetes-types/core/v1.d.ts';
import { cpuTargetFlag } from '../../../protocol/commands/autoscale-flag.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { autoscalersOf } from '../../../read-cluster/workloads.ts';
import { freeName } from '../../state/commands/free-name.ts';
import { namespaceFlag, store } from '../../state/index.ts';
import { kubectlStep, notify, ownsCluster, runSteps } from './steps.ts';
import { referenceOf } from './targets.ts';

const CPU_PERCENT = 50;
const LEAST_MAX_REPLICAS = 10;
const INSTALL_METRICS =
  'kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';

interface Amounts {
  readonly cpu?: string;
}

/** The objects of a resource in the same namespace as `key`. */
const keysBeside = (key: string, resource: string): readonly string[] =>
  store()
    .world.byResource.keys(resource)
    .filter((one) => splitObjectKey(one).namespace === splitObjectKey(key).namespace);

export const replicasOf = (key: string): number => store().world.object(key)?.object['spec'].replicas ?? 0;

const hasMetrics = (): boolean =>
  store().topology.getState()?.metrics === true ||
  store()
    .world.byResource.keys('deployments')
    .some((key) => key.endsWith('/metrics-server'));

/** The containers that get no CPU request, not even from their limit or from a LimitRange. */
function containersWithoutRequest(key: string): readonly string[] {
  const { world } = store();
  const limits: { readonly defaultRequest?: Amounts }[] = keysBeside(key, 'limitranges').flatMap(
    (one) => world.object(one)?.object['spec']?.limits ?? [],
  );
  if (limits.some(({ defaultRequest }) => defaultRequest?.cpu)) return [];
  const containers: readonly Container[] = world.object(key)?.object['spec'].template.spec.containers ?? [];
  return containers
    .filter(({ resources }) => !(resources?.requests?.cpu ?? resources?.limits?.cpu))
    .map(({ name }) => name);
}

interface AutoscalePlan {
  readonly min: number;
  readonly max: number;
  readonly percent: number;
  readonly line: string;
  /** The command that installs metrics-server, if it's missing and the user may install it. */
  readonly before: readonly string[];
}

/** What `autoscale` would run. */
export function planAutoscale(key: string): AutoscalePlan {
  const { name } = splitObjectKey(key);
  const min = Math.max(1, replicasOf(key));
  const max = Math.max(LEAST_MAX_REPLICAS, 2 * min);
  const cpu = cpuTargetFlag(store().topology.getState()?.kubernetesVersion, CPU_PERCENT);
  const unused = freeName(
    new Set(keysBeside(key, 'horizontalpodautoscalers').map((one) => splitObjectKey(one).name)),
    name,
  );
  const line = `kubectl autoscale ${referenceOf(key)} --min=${min} --max=${max} ${cpu}${unused === name ? '' : ` --name=${unused}`}`;
  return { min, max, percent: CPU_PERCENT, line, before: !hasMetrics() && ownsCluster() ? [INSTALL_METRICS] : [] };
}

/** The workloads whose commands are still running, so that a second click does nothing. */
const pending = new Set<string>();

/**
 * Autoscales the Deployment or StatefulSet with this key as one undo step, and says what else the autoscaler needs.
 * Resolves to whether it was created. It reads lazy text, so load it with `lazyAction`.
 */
export async function autoscale(key: string): Promise<boolean> {
  if (autoscalersOf(store().world, key).length > 0 || pending.has(key)) return false;
  const { name } = splitObjectKey(key);
  const { line, before, ...numbers } = planAutoscale(key);
  pending.add(key);
  const isCreated = await runSteps([...before, line].map(kubectlStep), true).finally(() => pending.delete(key));
  if (!isCreated) return false;
  notify(before.length > 0 ? 'installedAndAutoscaled' : 'autoscaled', { name, ...numbers }, { code: line });
  // In a challenge, finding out why an autoscaler doesn't work is up to the learner.
  if (store().world.isConcealed) return true;
  if (before.length === 0 && !hasMetrics()) notify('noMetrics', {}, { stays: true });
  offerRequests(key);
  return true;
}

function offerRequests(key: string): void {
  const lines = containersWithoutRequest(key).map(
    (container) => `kubectl set resources ${referenceOf(key)} -c ${container} --requests=cpu=100m`,
  );
  const action = { label: 'setRequest', run: (): void => void runSteps(lines.map(kubectlStep)) } as const;
  if (lines.length > 0) notify('noRequest', { name: splitObjectKey(key).name }, { stays: true, action });
}

export function stopAutoscaling(key: string): Promise<boolean> {
  const names = autoscalersOf(store().world, key).map(({ object }) => object.metadata.name);
  return runSteps([
    kubectlStep(`kubectl delete hpa ${names.join(' ')}${namespaceFlag(splitObjectKey(key).namespace)}`),
  ]);
}

/** After the user has scaled a workload by hand, says what its autoscaler does about that. */
export function warnIfAutoscaled(key: string, replicas: number): void {
  if (autoscalersOf(store().world, key).length === 0 || store().world.isConcealed) return;
  const params = { name: splitObjectKey(key).name };
  const action = { label: 'stopAutoscaling', run: (): void => void stopAutoscaling(key) } as const;
  if (replicas === 0) notify('suspended', params);
  else notify('overridden', params, { action });
}
