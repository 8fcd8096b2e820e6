import { useStore } from 'zustand';
import type { LoadReading } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import { loadKeyOf, percentOf } from '../../state/traffic.ts';
import { phraseWidth } from '../decisions/body.tsx';

/** Undefined for a pod that is idle or has no power, and in a challenge, where finding the cause is the task. */
export function usePodLoad(world: World, pod: string, isDead = false): LoadReading | undefined {
  const reading = useStore(world.cell('readings', loadKeyOf(pod)));
  return reading?.type === 'load' && !isDead && !world.isConcealed ? reading : undefined;
}

/** The line above a pod's CPU bar. */
export function cpuText(load: LoadReading, width: number): string {
  const atLimit = translate('stage')('load.atLimit');
  return load.isThrottled && phraseWidth(atLimit, 11.5) <= width ? atLimit : `CPU ${percentOf(load)}%`;
}
