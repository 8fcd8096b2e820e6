import type { ActionRecord } from '../../../protocol/index.ts';
import type { World } from '../../../world/world.ts';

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

/** When something last happened because of an action. */
const lastUsOf = ({ steps, result, atUs }: ActionRecord): number =>
  Math.max(result?.atUs ?? atUs, steps.at(-1)?.atUs ?? 0);

/** The latest action while it's in progress. After its result, an earlier one takes the lead if it goes on. */
export function leadingAction(actions: readonly ActionRecord[]): ActionRecord | undefined {
  const latest = actions.at(-1);
  if (!latest?.result) return latest;
  const goesOn = actions.filter(
    (one) =>
      lastUsOf(one) > lastUsOf(latest) &&
      (one.kind !== latest.kind || one.subjects[0] !== latest.subjects[0]) &&
      !/^(superseded|dropped)$/.test(one.result?.outcome ?? ''),
  );
  return goesOn.at(-1) ?? latest;
}
