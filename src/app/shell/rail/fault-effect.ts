import { translate } from '../../i18n/index.ts';
import type { FaultAction } from '../../kit/faults/index.ts';
import { movablePods } from '../../../read-cluster/node-failure.ts';
import { store } from '../../state/index.ts';
import type { rail } from '../../i18n/en/rail.ts';

type Outcome = keyof typeof rail.outcome;

/** What the cluster has to do without, by the component that stops working. */
const WITHOUT: Readonly<Record<string, Outcome>> = {
  kubelet: 'noHeartbeat',
  'kube-proxy': 'noRules',
  containerd: 'noRuntime',
  crio: 'noRuntime',
  dockerd: 'noRuntime',
  cni: 'noNetwork',
  'kube-apiserver': 'noApi',
  etcd: 'noApi',
  'kube-scheduler': 'noScheduling',
  'kube-controller-manager': 'noControllers',
};

function containerOutcome({ fault, target }: FaultAction): Outcome | undefined {
  const [namespace, pod, name] = target.split('/');
  const spec = store().world.object(`pods/${namespace}/${pod}`)?.object['spec'];
  const container = spec?.containers.find((one: { readonly name: string }) => one.name === name);
  if (!container) return undefined;
  const restarts = spec.restartPolicy !== 'Never';
  if (fault === 'crash-container') return restarts ? 'restarts' : 'staysDown';
  if (container.livenessProbe) return restarts ? 'liveness' : 'livenessKills';
  return container.readinessProbe ? 'readiness' : 'unnoticed';
}

/** The outcome of losing a process. Other instances of a control plane component may carry on. */
function processOutcome(id: string): Outcome | undefined {
  const { world } = store();
  const { component = '', machine = '' } = world.get('actors', id) ?? {};
  const outcome = WITHOUT[component];
  if (outcome === undefined || ['noHeartbeat', 'noRules', 'noRuntime', 'noNetwork'].includes(outcome)) return outcome;
  const all = [...world.tables.actors.values()].filter((one) => one.component === component && one.starts > 0);
  const others = all.filter((one) => one.machine !== machine && one.state === 'running');
  return others.length > (component === 'etcd' ? all.length / 2 : 0) ? 'spare' : outcome;
}

function machineOutcome({ fault, target }: FaultAction): Outcome | undefined {
  const { world } = store();
  const { role, isAlsoWorker } = world.get('machines', target)!;
  if (fault === 'fill-disk') return 'diskPressure';
  if (fault === 'fill-memory') return 'memoryPressure';
  if (role === 'etcd') return processOutcome(`${target}/etcd`);
  if (isAlsoWorker) return undefined;
  if (role !== 'worker') return fault === 'power-off' ? processOutcome(`${target}/kube-apiserver`) : undefined;
  if (fault === 'cut') return 'noHeartbeat';
  return movablePods(world, target).length > 0 ? 'podsStop' : 'noPods';
}

function outcomeOf(action: FaultAction): Outcome | undefined {
  const { fault, target } = action;
  if (fault.endsWith('-container')) return containerOutcome(action);
  if (fault === 'cut' && target.endsWith('/cni')) return undefined;
  if (fault === 'crash') return 'processRestarts';
  if (!/^(power-off|cut|freeze|stop|fill-)/.test(fault)) return undefined;
  return store().world.get('machines', target) ? machineOutcome(action) : processOutcome(target);
}

/** What a fault will do to one target, if there is more to say than for the fault in general. */
export function effectOf(action: FaultAction): string | undefined {
  const outcome = outcomeOf(action);
  return outcome && translate('rail')(`outcome.${outcome}`);
}
