import { useStore } from 'zustand';
import type { LoadReading } from '../../../protocol/index.ts';
import { formatNumber, translate } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import { loadKeyOf, percentOf } from '../../state/queries/traffic.ts';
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

interface QueueRoom {
  /** The pod's width, and the free height under it. */
  readonly width: number;
  readonly below?: number;
}

/** Whether a pod's waiting requests have room for a labeled pile under it. */
export const hasPileRoom = ({ width, below = 0 }: QueueRoom): boolean => below >= 30 && width >= 74;

/** The line that counts a pod's waiting requests. Empty if there are none, or if they're in a pile. */
export const queueText = ({ waiting }: LoadReading, room: QueueRoom): string =>
  waiting > 0 && !hasPileRoom(room) ? translate('stage')('load.queued', { number: formatNumber(waiting) }) : '';
