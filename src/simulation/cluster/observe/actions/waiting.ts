import type { ActionWait, ActionObstacle, WaitKind } from '../../../../protocol/index.ts';
import { MAX_NAMED } from './action.ts';

export const waitFor = (
  kind: WaitKind,
  objects: readonly string[],
  obstacle?: ActionObstacle,
  dueUs?: number,
): ActionWait => ({
  kind,
  objects: objects.slice(0, MAX_NAMED),
  count: objects.length,
  ...(obstacle && { obstacle }),
  ...(dueUs !== undefined && { dueUs }),
});
