import { MAX_DETAILED_PODS } from '../../../protocol/index.ts';
import type { World } from '../../state/index.ts';

/** Whether there are so many pods that rendering should skip per-pod detail to stay fast. */
export const isCrowded = (world: World): boolean => world.byResource.count('pods') > MAX_DETAILED_PODS;

/** The shortest time between two redraws of something that is computed from all pods. */
export const redrawMs = (world: World): number => (isCrowded(world) ? 300 : 80);
