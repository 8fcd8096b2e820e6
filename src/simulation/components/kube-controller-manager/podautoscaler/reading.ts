import type { HorizontalPodAutoscaler } from 'kubernetes-types/autoscaling/v2.d.ts';
import type { AutoscalerReading } from '../../../../protocol/insides/readings.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { defaultScaleDown, type Limited, type Stamped } from './limits.ts';
import type { Wish } from './measure.ts';

/** Describes one calculation for observers. */
export function readingOf(
  autoscaler: Typed<HorizontalPodAutoscaler>,
  current: number,
  { replicas: recommended, math }: Wish,
  { replicas, able, limited }: Limited,
  recommendations: readonly Stamped[],
): AutoscalerReading {
  const { minReplicas = 1, behavior } = autoscaler.spec!;
  const seconds = behavior?.scaleDown?.stabilizationWindowSeconds ?? defaultScaleDown.stabilizationWindowSeconds!;
  const isHeld = able?.reason === 'ScaleDownStabilized' && Math.max(recommended, minReplicas) < replicas;
  const fromUs = isHeld ? recommendations.findLast(({ value }) => value >= replicas)?.atUs : undefined;
  const startUs = (recommendations.at(-1)?.atUs ?? 0) - seconds * 1_000_000;
  const recent = recommendations.filter(({ atUs }) => atUs >= startUs).map(({ value }) => value);
  return {
    type: 'autoscaler',
    about: `horizontalpodautoscalers/${objectKey(autoscaler)}`,
    uid: autoscaler.metadata.uid!,
    part: 'calculation',
    ...math,
    current,
    recommended,
    replicas,
    limit: limited.reason,
    ...(fromUs !== undefined && {
      window: { fromUs, toUs: fromUs + seconds * 1_000_000 },
      highest: Math.max(...recent),
    }),
  };
}
