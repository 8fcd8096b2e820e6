import type { AutoscalerReading } from '../../../protocol/index.ts';
import { conditionOf } from '../../../read-cluster/objects.ts';
import type { World } from '../../state/index.ts';

/** What an autoscaler is doing. `holding` and `rising` mean that it wants fewer or more replicas, but not yet. */
export type AutoscalerPhase = 'up' | 'down' | 'atMax' | 'holding' | 'rising' | 'steady';

/** The latest calculation of the HPA with this key. Undefined while it can't calculate. */
export function calculationOf(world: World, key: string): AutoscalerReading | undefined {
  const [record, reading] = [world.object(key), world.get('readings', `${key}/calculation`)];
  const isActive = record && conditionOf(record, 'ScalingActive')?.status !== 'False';
  return isActive && reading?.type === 'autoscaler' ? reading : undefined;
}

export function phaseOf({ current, replicas, recommended, limit, window }: AutoscalerReading): AutoscalerPhase {
  if (replicas !== current) return replicas > current ? 'up' : 'down';
  if (recommended > replicas) return limit === 'TooManyReplicas' ? 'atMax' : 'rising';
  return window ? 'holding' : 'steady';
}

/** The measured value and the target as text. */
export function amountsOf({
  unit,
  resource,
  measured,
  target,
}: AutoscalerReading): Record<'measured' | 'target', string> {
  const format = (value: number): string =>
    unit === 'percent' ? `${value}%` : resource === 'cpu' ? `${value}m` : `${Math.round(value / 1_000 / 2 ** 20)}Mi`;
  return { measured: format(measured), target: format(target) };
}
