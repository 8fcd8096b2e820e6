import type { ActorRecord, ObjectRecord } from '../../../protocol/index.ts';
import { isPoweredOff, nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { hasFinished } from '../../../read-cluster/pods.ts';
import type { Translate } from '../../i18n/index.ts';
import { nodeFailureOf, type NodeFailureCause } from '../../../read-cluster/node-failure.ts';
import type { Outage } from '../../../read-cluster/outage.ts';
import type { World } from '../../state/index.ts';

// Each function returns undefined while the API's status matches the actual state.

type T = Translate<'textView'>;

/** Why a node's status in the API may be out of date. The grace period only affects countdowns, which aren't shown. */
export const causeOf = (world: World, node: string): NodeFailureCause | undefined =>
  isPoweredOff(world, node) ? 'off' : nodeFailureOf(world, node, 0)?.cause;

export function nodeState(
  t: T,
  cause: NodeFailureCause | undefined,
  node: ObjectRecord | undefined,
): string | undefined {
  if (cause === undefined) return undefined;
  const actual = t(`node.${cause}`);
  return node
    ? t('comparison', { actual, believed: t(`nodeBelief.${nodeHealthOf(node).status}`) })
    : t('actualOnly', { actual });
}

export function podState(t: T, cause: NodeFailureCause | undefined, pod: ObjectRecord): string | undefined {
  const { status, ready } = podStatusOf(pod);
  if (cause === undefined || hasFinished(pod)) return undefined;
  const believed = t(ready ? 'podBelief.ready' : 'podBelief.notReady', { status });
  return t('comparison', { actual: t(`pod.${cause}`), believed });
}

export function componentState(
  t: T,
  cause: NodeFailureCause | undefined,
  actor: ActorRecord,
  outages: readonly Outage[],
): string | undefined {
  const outage = outages.find((one) => one.actor === actor.id);
  // The node's heading already says that everything on it is off.
  if (!outage && cause === 'off') return undefined;
  if (!outage)
    return actor.state === 'running' ? undefined : t('actualOnly', { actual: t(`component.${actor.state}`) });
  const believed = t(`componentBelief.${outage.believed}`, { other: outage.other ?? '' });
  return t('comparison', { actual: t(`component.${outage.state}`), believed });
}
