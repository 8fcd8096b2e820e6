import type { AutoscalerReading } from '../../../../protocol/index.ts';
import { conditionOf, isReady, keyOf } from '../../../../read-cluster/objects.ts';
import { formatDuration, formatNumber, formatSpan, translate, type Language } from '../../../i18n/index.ts';
import { amountsOf, calculationOf, phaseOf } from '../../../kit/steps/autoscaling.ts';
import { percentOf } from '../../../state/queries/traffic.ts';
import type { World } from '../../../state/index.ts';
import { looksReady } from '../../../state/queries/stale-ready.ts';
import { compact } from '../../document/model.ts';
import type { LoadFacts } from './load-facts.ts';

export function titleOf({ state, pods, loads, workload, rate, isEvident }: LoadFacts, language: Language): string {
  const t = translate('load', language);
  const count = pods.filter((pod) => isReady(pod) || loads.some(({ about }) => about === keyOf(pod))).length;
  const number = t('numbers').split(' ')[count - 1] ?? String(count);
  return t(`title.${state === 'overloaded' && !isEvident ? 'named' : state}`, {
    count,
    number,
    name: workload.object.metadata.name!,
    rate: formatNumber(rate),
  });
}

/** Why requests wait, or how much room is left. */
function cpuSentence({ state, loads, pods, waiting }: LoadFacts, language: Language): string | false {
  const t = translate('load', language);
  if (state === 'draining') return t(waiting > 0 ? 'shrinking' : 'emptied');
  const queued = loads.filter((load) => load.waiting > 0);
  if (queued.some(({ isThrottled }) => !isThrottled)) return t('nodeFull');
  if (queued.length > 0)
    return t(queued.length < pods.filter(isReady).length ? 'someAtLimit' : 'atLimit', { count: queued.length });
  const [busiest] = loads.toSorted((a, b) => percentOf(b) - percentOf(a));
  return !!busiest && t(`uses.${busiest.basis}`, { percent: percentOf(busiest) });
}

const unbrokenSpan = (us = 0): string => formatSpan(us).replace(' ', '\u00a0');

/** What the pods and the users experience. */
export function effectText(load: LoadFacts, failMost: boolean, language: Language): string {
  const t = translate('load', language);
  const { state, latencyUs, usualUs, timesOut } = load;
  if (state === 'measuring' || state === 'stopped') return '';
  const times = { now: unbrokenSpan(latencyUs), before: unbrokenSpan(usualUs) };
  // The comparison is with the time before the load, so it can't say which way the response time is moving.
  const slower = state === 'draining' || state === 'sharing' ? 'stillSlower' : 'slower';
  const effects = compact(
    timesOut && t(latencyUs === undefined ? 'allTimeOut' : failMost ? 'mostTimeOut' : 'someTimeOut'),
    latencyUs !== undefined && t(state !== 'cured' && latencyUs > 2 * (usualUs ?? Infinity) ? slower : 'takes', times),
  );
  // An autoscaler's decision is the second sentence, which leaves one for the users.
  const cause = (!load.autoscaler || state === 'overloaded') && cpuSentence(load, language);
  return compact(...(load.autoscaler ? [...effects, cause] : [cause, ...effects])).join(' ');
}

/** Why an autoscaler leaves the replicas alone although its metric isn't at the target. */
function reasonToKeep({ measured, value, target, limit }: AutoscalerReading): 'atMin' | 'unmeasured' | 'close' | false {
  if (limit === 'TooFewReplicas') return 'atMin';
  return measured > target && (value < measured ? 'unmeasured' : 'close');
}

function autoscalerSentence(
  { autoscaler, state, workload }: LoadFacts,
  world: World,
  nowUs: number,
  language: Language,
): string | false {
  if (!autoscaler) return false;
  const t = translate('load', language);
  const reading = calculationOf(world, keyOf(autoscaler));
  if (!reading) {
    const { message = '' } = conditionOf(autoscaler, 'ScalingActive') ?? {};
    if (message.includes('missing request')) return t('hpa.noRequest');
    if (message.includes('might be unready')) return t('hpa.unready');
    return t(message.includes('could not find the requested resource') ? 'hpa.noServer' : 'hpa.noMetrics');
  }
  if (workload.object['spec'].replicas !== reading.replicas) return t('hpa.next');
  const phase = phaseOf(reading);
  const { fromUs = 0, toUs = 0 } = reading.window ?? {};
  const values = {
    ...amountsOf(reading),
    metric: t(reading.resource === 'cpu' ? 'cpu' : 'memory'),
    count: reading.replicas,
    window: formatDuration(toUs - fromUs, language),
    left: formatDuration(toUs - nowUs, language),
  };
  const isBehind = state === 'overloaded' && (phase === 'steady' || phase === 'holding');
  const decision = isBehind
    ? t('hpa.behind')
    : phase === 'holding' && toUs <= nowUs
      ? t('hpa.next')
      : t(`hpa.${phase}`, values);
  const reason = phase === 'steady' && !isBehind && reasonToKeep(reading);
  const measurement = t(reading.unit === 'percent' ? 'hpa.percent' : 'hpa.amount', values);
  return compact(decision, measurement, reason && t(`hpa.${reason}`)).join(' ');
}

/** What the autoscaler is doing, and why some pods get no requests. */
export function scalingText(load: LoadFacts, world: World, nowUs: number, language: Language): string {
  const t = translate('load', language);
  const unready = load.pods.filter((pod) => !isReady(pod));
  const pending = unready.filter((pod) => conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable').length;
  const running = unready.filter(({ object }) => object['status']?.phase === 'Running');
  const lost = running.filter((pod) => looksReady(pod, world)).length;
  const dropped = running.filter(({ pod }) => pod!.ready < pod!.total).length;
  const starting = unready.length - pending - running.length;
  return compact(
    pending > 0 && t('pending', { count: pending }),
    autoscalerSentence(load, world, nowUs, language),
    starting > 0 && t('starting', { count: starting }),
    dropped > 0 && t('notReady', { count: dropped }),
    lost > 0 && t('lost', { count: lost }),
  ).join(' ');
}
