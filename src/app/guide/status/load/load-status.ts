// Follows a change of load: the overload, the scaling and the recovery.
import { isOneOf } from '../../../../protocol/collections.ts';
import { conditionOf, keyOf } from '../../../../read-cluster/objects.ts';
import { translate, type Language } from '../../../i18n/index.ts';
import { calculationOf, phaseOf } from '../../../kit/steps/autoscaling.ts';
import { kubectl } from '../../../kit/gestures/actions.ts';
import { autoscale } from '../../../kit/changes/autoscale.ts';
import { namespaceFlag, store } from '../../../state/index.ts';
import type { Action } from '../../document/model.ts';
import type { Explanation } from '../diagnosis/explain.ts';
import { lessonActions } from '../next/lesson-actions.ts';
import type { StatusFacts } from '../facts.ts';
import { sentencesIn } from '../model.ts';
import { readLoad, type LoadFacts } from './load-facts.ts';
import { effectText, scalingText, titleOf } from './load-sentences.ts';

/** How the pods cope with the users' requests right now. */
export interface LoadStatus {
  readonly eyebrow: string;
  readonly title: string;
  readonly text: string;
  /** Whether requests wait, or did until a moment ago. */
  readonly isStrained: boolean;
  /** What the autoscaler does, and why some pods get no requests. `text` includes it. */
  readonly scaling: string;
  /** The command that shows the autoscaler. */
  readonly line?: string | undefined;
  /** The best thing to do about the load, the second best, and the rest. */
  readonly cure?: Action | undefined;
  readonly alternative?: Action | undefined;
  readonly others: readonly Action[];
}

/** The problems that an overload causes. */
export const isOverloadEffect = ({ cause }: Explanation): boolean =>
  isOneOf(cause, 'overload', 'overloaded', 'throttled', 'recovering');

/** An HPA calculates every 15 seconds, so it has acted by this long after its window ends. */
const SYNC_US = 16_000_000;

function actionsOf({ state, workload, autoscaler, pods }: LoadFacts, language: Language): Action[] {
  const t = translate('load', language);
  const { name, namespace = '' } = workload.object.metadata;
  const run = (line: string) => (): void => kubectl(`kubectl ${line}${namespaceFlag(namespace)}`);
  const reading = autoscaler && calculationOf(store().world, keyOf(autoscaler));
  const isScalable = /^(deployments|statefulsets)$/.test(workload.resource);
  const addAutoscaler = { label: t('autoscale'), run: () => void autoscale(keyOf(workload)) };
  if (state !== 'overloaded') {
    if (!autoscaler) return isScalable && state !== 'stopped' ? [addAutoscaler] : [];
    const toUs = reading && phaseOf(reading) === 'holding' ? reading.window!.toUs + SYNC_US : 0;
    return toUs ? [{ label: t('skip'), run: () => store().skip([toUs, 'stabilization', keyOf(workload)]) }] : [];
  }
  // More replicas don't help while some have no node.
  if (pods.some((pod) => conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable')) return [];
  if (autoscaler) {
    const max = 2 * autoscaler.object['spec'].maxReplicas;
    const patch = `patch hpa ${autoscaler.object.metadata.name} -p '{"spec":{"maxReplicas":${max}}}'`;
    return reading && phaseOf(reading) === 'atMax' ? [{ label: t('raiseMax', { max }), run: run(patch) }] : [];
  }
  if (!isScalable) return [];
  if (pods.some(({ object }) => object['status']?.phase === 'Pending')) return [];
  const replicas = 2 * workload.object['spec'].replicas;
  return [
    addAutoscaler,
    {
      label: t('scale', { replicas }),
      run: run(`scale ${workload.resource.slice(0, -1)}/${name} --replicas=${replicas}`),
    },
  ];
}

function offersOf(load: LoadFacts, language: Language): Pick<LoadStatus, 'line' | 'cure' | 'alternative' | 'others'> {
  const actions = actionsOf(load, language);
  const { name, namespace = '' } = load.autoscaler?.object.metadata ?? {};
  const line = name && `kubectl get hpa ${name}${namespaceFlag(namespace)}`;
  if (load.state !== 'overloaded' && !load.autoscaler) return { others: actions };
  return { line, cure: actions[0], alternative: actions[1], others: lessonActions('scale-out', language) };
}

/** Undefined if there is nothing to say about load, or if one of the `problems` has another cause and matters more. */
export function loadStatus(
  problems: readonly Explanation[],
  facts: StatusFacts,
  language: Language,
): LoadStatus | undefined {
  const { world, largeCluster, playback } = store();
  const { nowUs, users, isPast } = facts;
  if (facts.outage || facts.retry?.pending) return undefined;
  if (largeCluster.exists || world.isConcealed || playback.getState().isLocked) return undefined;
  const load = readLoad(store(), nowUs);
  if (!load) return undefined;
  const isStrained = load.waiting > 0 || load.state === 'draining';
  const isExplained = (problem: Explanation): boolean =>
    problem.isQuiet ||
    (isStrained && problem.isNodeFailure) ||
    problem.cause === 'resources' ||
    (isStrained && problem.cause === 'notReady') ||
    (isStrained && isOverloadEffect(problem));
  if (!problems.every(isExplained)) return undefined;
  if (!isStrained && (load.isSlow || users === 'failing' || users === 'down')) return undefined;
  const scaling = scalingText(load, world, nowUs, language);
  const [effect, ...effects] = sentencesIn(effectText(load, facts.failMost === true, language));
  const [decision, ...reasons] = sentencesIn(scaling);
  return {
    eyebrow: translate('load', language)(`eyebrow.${isPast ? 'past' : 'other'}`),
    title: titleOf(load, language),
    text: sentencesIn(effect, decision, ...effects, ...reasons).join(' '),
    isStrained,
    scaling,
    ...(isPast ? { others: [] } : offersOf(load, language)),
  };
}
