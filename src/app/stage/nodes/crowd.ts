import type { World } from '../../state/index.ts';

const CROWD = 100;

/** Whether there are so many pods that rendering should skip per-pod detail to stay fast. */
export const isCrowded = (world: World): boolean => world.byResource.count('pods') > CROWD;

/** The shortest time between two redraws of something that is computed from all pods. */
export const redrawMs = (world: World): number => (isCrowded(world) ? 300 : 80);
