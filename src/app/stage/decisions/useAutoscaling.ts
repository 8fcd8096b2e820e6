import { useCallback } from 'react';
import { useStore } from 'zustand';
import type { AutoscalerReading, MarkRecord } from '../../../protocol/index.ts';
import { useAppStore } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import type { ListedWorkload } from '../desired-state/workloads.ts';
import { useGravest } from '../../kit/failures/useOutage.ts';
import { calculationOf, phaseOf } from '../../kit/steps/autoscaling.ts';

const REFRESH_MS = 120;

export interface Autoscaling {
  readonly name: string;
  readonly reading: AutoscalerReading;
}

/** The calculation of the busiest autoscaler, unless a failure or an unrelated decision, `mark`, needs the card. */
export function useAutoscaling(
  workloads: readonly ListedWorkload[],
  mark: MarkRecord | undefined,
): Autoscaling | undefined {
  const { world, playback, highlight } = useAppStore();
  const read = useCallback(() => {
    const all = workloads.flatMap(({ autoscaler }) => (autoscaler && calculationOf(world, autoscaler.key)) ?? []);
    const isAboveMin = ({ about, replicas }: AutoscalerReading): boolean =>
      replicas > world.object(about)!.object['spec'].minReplicas;
    return all.find((one) => phaseOf(one) !== 'steady') ?? all.find(isAboveMin);
  }, [world, workloads]);
  const reading = useThrottled(playback, read, REFRESH_MS);
  const awaitsAnswer = useStore(highlight, (state) => state.awaitsAnswer === true);
  const { outage, failure } = useGravest();
  const workload = reading && workloads.find(({ autoscaler }) => autoscaler?.key === reading.about);
  if (!workload || outage || failure || awaitsAnswer || world.isConcealed) return undefined;
  const { name, namespace, desired, changing } = workload;
  const isRelated = mark?.about === reading.about || mark?.about.includes(`/${namespace}/${name}`);
  const isOtherNews = mark && (!isRelated || (changing && reading.replicas === reading.current));
  // Scaling by hand makes the calculation out of date.
  return isOtherNews || desired !== reading.replicas ? undefined : { name, reading };
}
