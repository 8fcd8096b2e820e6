// Follows a change of load and the autoscaler that responds to it.
import type {
  ActionParams,
  ActionWait,
  AutoscalerReading,
  LoadReading,
  TallyRecord,
} from '../../../../protocol/index.ts';
import type { MarkSpan } from '../../../engine/index.ts';
import type { Action } from './action.ts';
import { takeOverLoad } from './commands.ts';
import type { Ledger } from './ledger.ts';
import { waitFor } from './waiting.ts';

/** A slider sends its values at most this far apart. CPU use is also averaged over less than this. */
const MEASURING_US = 5_000_000;
/** A queue that stays empty this long is gone. */
const CALM_US = 3_000_000;
/** metrics-server and the HPA each look every 15 seconds, so an autoscaler has seen a change after this time. */
const METRICS_LAG_US = 45_000_000;

const followsLoad = ({ kind }: Action): boolean => kind === 'load' || kind === 'autoscale';

/** The workloads whose pods a Service selects. */
function workloadsOf({ objects }: Ledger, service: string): string[] {
  return ['deployments', 'statefulsets', 'daemonsets']
    .flatMap((resource) => [...objects.byResource.get(resource)])
    .filter((key) => {
      const [pod] = objects.byWorkload.get(key);
      return pod !== undefined && objects.servicesOf(objects.get(pod)!).includes(service);
    });
}

/** Records a new rate of requests. The values that a slider passes make one action. */
export function onTraffic(ledger: Ledger, { about }: MarkSpan, from: number, to: number, more: ActionParams): void {
  const isMoving = ({ id, kind, subjects, changedUs }: Action): boolean =>
    id === ledger.lastId && kind === 'load' && subjects[0] === about && ledger.nowUs - changedUs < MEASURING_US;
  const [moving] = ledger.open(isMoving);
  const action = moving ?? ledger.begin('load', { ...more, from, ...(ledger.isLarge && { isBrief: true }) });
  action.params = { ...action.params, to };
  action.changedUs = action.lastUs = ledger.nowUs;
  action.addSubject(about);
  ledger.credit([action], { kind: 'traffic', actor: 'users/traffic', object: about });
  if (to === 0) action.amend('spread', undefined);
  takeOverLoad(ledger, action, workloadsOf(ledger, about));
}

/** Notes that the requests reach the pods, which has to come before anything that they cause there. */
function addSpread(ledger: Ledger, action: Action): void {
  if (action.params['to'] === 0 || action.step('spread')) return;
  for (const node of ledger.objects.byResource.get('nodes')) {
    const name = node.slice('nodes/'.length);
    if (ledger.cluster.assembly.hosts.get(name)?.machine.powered === false) continue;
    ledger.credit([action], { kind: 'spread', actor: `${name}/kube-proxy`, related: action.subjects[0]! });
  }
}

export function onLoadReading(ledger: Ledger, pod: string, reading: LoadReading | null): void {
  if (ledger.loads.get(pod)?.waiting) ledger.queuedUs = ledger.nowUs;
  if (!reading) return void ledger.loads.delete(pod);
  ledger.loads.set(pod, reading);
  if (reading.waiting === 0) return;
  const workload = ledger.objects.workloadOf(pod) ?? pod;
  // In a class, one student's load doesn't explain another's queue.
  const ownerOf = (key = '') => ledger.cluster.assembly.students.ownerOf(key.split('/')[1]);
  const causes = ledger.open(
    (action) => action.kind === 'load' && !action.step('rescaled') && ownerOf(action.subjects[0]) === ownerOf(pod),
  );
  const own = causes.filter(({ workloads }) => workloads.has(workload));
  const params = { isThrottled: reading.isThrottled };
  for (const action of own.length > 0 ? own : causes) {
    action.workloads.add(workload);
    addSpread(ledger, action);
  }
  // New pods that get a queue later don't belong to the moment at which the load rose.
  const isEarly = (action: Action): boolean =>
    ledger.nowUs - (action.step('queued')?.atUs ?? ledger.nowUs) < MEASURING_US;
  ledger.credit((own.length > 0 ? own : causes).filter(isEarly), { kind: 'queued', actor: pod, object: pod, params });
}

export function onCalculation(ledger: Ledger, reading: AutoscalerReading): void {
  const { about, measured, target, unit, resource, current, replicas } = reading;
  ledger.calculations.set(about, { ...reading, atUs: ledger.nowUs });
  const isOwn = (action: Action): boolean =>
    followsLoad(action) && ledger.objects.autoscalerOf(action.workloads) === about && !action.step('rescaled');
  const actor = ledger.components.leaderOf('kube-controller-manager')?.id ?? '';
  const params = { measured, target, unit, resource };
  for (const action of ledger.open(isOwn)) {
    // A change of load isn't in the metrics at once, so only the calculation that acts on it is its step.
    if (action.kind === 'load' && replicas === current) continue;
    ledger.credit([action], { kind: 'measured', actor, object: about, params });
    action.amend('measured', params);
  }
}

export function onLoadTally(ledger: Ledger, { service, atUs, timedOut, targets = [] }: TallyRecord): void {
  for (const action of ledger.open(({ kind, subjects }) => kind === 'load' && subjects[0] === `services/${service}`)) {
    const isRouted = targets.some(({ ip }) => ip !== '');
    if (isRouted && atUs - action.atUs > 1_000_000) addSpread(ledger, action);
    if (timedOut && action.step('queued')) ledger.credit([action], { kind: 'timed-out', actor: 'users/traffic' });
  }
}

/** The action's pods in which requests wait for CPU time. */
const queuedPodsOf = ({ loads, objects }: Ledger, { workloads }: Action): string[] =>
  [...loads].flatMap(([pod, { waiting }]) => (waiting > 0 && workloads.has(objects.workloadOf(pod) ?? pod) ? pod : []));

const podsOf = ({ objects }: Ledger, { workloads }: Action): string[] =>
  [...workloads].flatMap((workload) => [...objects.byWorkload.get(workload)]);

function autoscalerWait(ledger: Ledger, action: Action): ActionWait | undefined {
  const autoscaler = ledger.objects.autoscalerOf(action.workloads);
  if (!autoscaler) return undefined;
  const reading = ledger.calculations.get(autoscaler);
  const obstacle = ledger.components.obstacleOf('kube-controller-manager');
  const rescaled = action.step('rescaled')?.params;
  const isShrinking = rescaled !== undefined && Number(rescaled['to']) < Number(rescaled['from']);
  // A recommendation from while the load was falling makes it scale down in two steps.
  if (isShrinking && rescaled['to'] === reading?.replicas && !reading.window) return undefined;
  // After scaling up it may do so again, once the new pods have metrics.
  const lagUs = action.kind === 'load' || rescaled ? METRICS_LAG_US : 0;
  if (!reading || reading.atUs <= action.atUs || ledger.nowUs < action.changedUs + lagUs)
    return waitFor('metrics', [autoscaler], obstacle);
  if (reading.window && (!rescaled || isShrinking))
    return waitFor('stabilization', [autoscaler], obstacle, reading.window.toUs);
  return reading.replicas === reading.current ? undefined : waitFor('metrics', [autoscaler], obstacle);
}

/** What a change of load or a new autoscaler waits for after its pods are Ready. */
export function loadWait(ledger: Ledger, action: Action): ActionWait | undefined {
  if (!followsLoad(action)) return undefined;
  const queued = queuedPodsOf(ledger, action);
  if (queued.length > 0) {
    action.wasOverloaded = true;
    // A short queue that fails no request doesn't undo the recovery.
    const recoveredUs = action.step('caught-up')?.atUs ?? Infinity;
    if ((action.requests.lastFailedUs ?? 0) > recoveredUs + CALM_US) action.amend('caught-up', undefined);
    action.riskUs = ledger.queuedUs = ledger.nowUs;
    return waitFor('overload', queued);
  }
  if (action.kind === 'load' && !action.step('rescaled') && ledger.nowUs < action.changedUs + MEASURING_US)
    return waitFor('measure', []);
  if (action.wasOverloaded && ledger.nowUs < ledger.queuedUs + CALM_US) return waitFor('measure', []);
  if (action.wasOverloaded && !action.step('caught-up'))
    for (const pod of podsOf(ledger, action))
      action.add({ kind: 'caught-up', actor: pod, object: pod }, Math.max(action.lastUs, ledger.queuedUs), () => []);
  return autoscalerWait(ledger, action);
}

const percentOf = ({ millicores, basisMillicores }: LoadReading): number =>
  Math.round((100 * millicores) / basisMillicores);

/** Adds the last step of a load that the pods cope with, which is known only when it has been steady for a while. */
export function endLoad(ledger: Ledger, action: Action): void {
  const isFailing = (action.requests.lastFailedUs ?? -Infinity) > ledger.nowUs - CALM_US;
  if (!action.step('spread') || action.step('rescaled') || action.wasOverloaded || isFailing) return;
  const pods = podsOf(ledger, action);
  const [busiest] = pods.flatMap((pod) => ledger.loads.get(pod) ?? []).sort((a, b) => percentOf(b) - percentOf(a));
  const params: ActionParams = busiest ? { percent: 5 * Math.round(percentOf(busiest) / 5), basis: busiest.basis } : {};
  for (const pod of pods) ledger.credit([action], { kind: 'busy', actor: pod, object: pod, params });
}
