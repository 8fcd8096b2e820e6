import type { ActionRecord } from '../../protocol/index.ts';
import type { World } from './world.ts';

/** The records of the actions up to the time being viewed, oldest first. A concealed world has none. */
export const actionsOf = (world: World): ActionRecord[] =>
  [...world.tables.actions.values()].sort((a, b) => a.id - b.id);

/** The last command or fault at or before `us` that changed something. */
export function lastAction(world: World, us = Infinity): ActionRecord | undefined {
  let last: ActionRecord | undefined;
  for (const action of world.tables.actions.values())
    if (action.atUs <= us && action.id > (last?.id ?? 0)) last = action;
  return last;
}

/** Whether nothing has been done to the cluster since it was imported, as of `us`. */
export const isJustImported = (world: World, us: number): boolean => lastAction(world, us)?.kind === 'import';
