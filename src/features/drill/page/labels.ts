import { nameIn } from '../../../read-cluster/objects.ts';
import type { Say } from '../logic/english.ts';
import { type Namer, objectText } from '../logic/sentences.ts';
import type { DrillCause, DrillPlan, FailureOutcome, PendingPods } from '../logic/types.ts';
import { obstaclesIn } from '../../../read-cluster/obstacles.ts';
import { translate, type Translate, withParticles } from '../../../app/i18n/index.ts';

/** The built-in lesson that explains each cause. */
export const LESSONS: Readonly<Record<DrillCause, string>> = {
  'one-replica': 'node-dies',
  'one-node': 'affinity',
  'one-zone': 'affinity',
  uneven: 'affinity',
  'two-members': 'node-dies',
  'no-controller': 'pod-dies',
  budget: 'draining',
  'no-capacity': 'pending',
  'zonal-volume': 'volumes',
  operator: 'say-it-once',
};

/** The report's sentences in the page's language. */
export const say: Say = (key, values) => withParticles((translate('drillReport') as unknown as Say)(key, values));

/** Adds the kind and the namespace only if several workloads have the name. */
export function namerOf({ workloads }: DrillPlan): Namer {
  const names = Object.keys(workloads).map(nameIn);
  return (id) => (names.indexOf(nameIn(id)) === names.lastIndexOf(nameIn(id)) ? nameIn(id) : objectText(id));
}

/** Summarizes the scheduler's message, which lists every node and is in English. */
export function readablePods(t: Translate<'drill'>, pods: PendingPods): PendingPods {
  const reasons = pods.state === 'unschedulable' ? obstaclesIn(pods.message).map(({ what }) => what) : [];
  // The failed nodes have taints or are cordoned, which says nothing about why the other nodes don't fit.
  const telling = reasons.filter((what) => what !== 'taint' && what !== 'cordon');
  const why = (telling.length > 0 ? telling : reasons).map((what) => t(`obstacle.${what}`)).join(', ');
  return why ? { ...pods, message: `${why}.` } : pods;
}

export const readable = (t: Translate<'drill'>, outcome: FailureOutcome): FailureOutcome => ({
  ...outcome,
  pending: outcome.pending.map((pods) => readablePods(t, pods)),
});
