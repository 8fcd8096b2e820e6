import { useStore } from 'zustand';
import type { LoadReading } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import { loadKeyOf } from '../../state/traffic.ts';
import { phraseWidth } from '../decisions/body.tsx';

/** Undefined for an idle pod, and in a challenge, where finding the cause is the task. */
export function usePodLoad(world: World, pod: string): LoadReading | undefined {
  const reading = useStore(world.cell('readings', loadKeyOf(pod)));
  return reading?.type === 'load' && !world.isConcealed ? reading : undefined;
}

export const percentOf = ({ millicores, basisMillicores }: LoadReading): number =>
  Math.round((100 * millicores) / basisMillicores);

/** The line above a pod's CPU bar. */
export function cpuText(load: LoadReading, width: number): string {
  const atLimit = translate('stage')('load.atLimit');
  return load.isThrottled && phraseWidth(atLimit, 11.5) <= width ? atLimit : `CPU ${percentOf(load)}%`;
}

/** Explains the bar and the queue. */
export function describeLoad(load: LoadReading): string {
  const t = translate('stage');
  const cpu = t(`load.${load.basis}`, { percent: percentOf(load), basis: load.basisMillicores });
  return load.waiting > 0 ? `${cpu}, ${t('load.waiting', { count: load.waiting })}` : cpu;
}
