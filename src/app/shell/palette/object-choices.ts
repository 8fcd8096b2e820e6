import { splitObjectKey } from '../../../read-cluster/objects.ts';
import type { useTexts } from '../../i18n/index.ts';
import { faultTools } from '../../kit/faults/menus.ts';
import { buildAction, offeredBuildActions } from '../rail/build-actions.ts';
import { build } from '../rail/build-queue.ts';
import { explain } from '../../kit/gestures/actions.ts';
import { actionLabel, commandText, possibleFaults, repairLabel, runFault } from '../../kit/faults/index.ts';
import { menuItems } from '../../kit/gestures/menu-items.ts';
import { store, usersIn } from '../../state/index.ts';
import type { Choice } from './choice.ts';

type Translate<Room extends 'palette' | 'rail' | 'stage'> = ReturnType<typeof useTexts<Room>>['t'];

/** Objects beyond this many are left to Explore and kubectl. */
const MOST_OBJECTS = 20_000;
const MOST_FAULTS = 2_000;

/** Returns a choice for inspecting each object and process. */
export function thingChoices(): Choice[] {
  const { objects, actors } = store().world.tables;
  const things: Choice[] = [];
  for (const key of new Set([...objects.keys(), ...store().largeCluster.keys(MOST_OBJECTS)])) {
    if (things.length >= MOST_OBJECTS) break;
    const { resource, namespace, name } = splitObjectKey(key);
    if (resource === 'events' || resource === 'leases') continue;
    things.push({
      id: `object ${key}`,
      group: 'object',
      label: name,
      hint: namespace === '' || namespace === 'default' ? resource : `${resource} · ${namespace}`,
      words: [resource, namespace],
      run: () => explain({ kind: 'object', key }),
    });
  }
  for (const key of actors.keys())
    things.push({
      id: `process ${key}`,
      group: 'process',
      label: key,
      words: ['process'],
      run: () => explain({ kind: 'actor', key }),
    });
  return things;
}

/** Returns a choice for each action in the Build panel. */
export function buildChoices(t: Translate<'palette'>, tRail: Translate<'rail'>): Choice[] {
  return offeredBuildActions().flatMap((id) => {
    const how = buildAction(id);
    if (!how) return [];
    return [
      {
        id: `build ${id}`,
        group: 'build' as const,
        label: t('add', { context: id, kind: tRail(`kinds.${id}`) }),
        ...(usersIn(how.line) ? {} : { hint: how.line.split('\n')[0]! }),
        words: ['add', 'create', 'build', id],
        run: () => void build(id),
      },
    ];
  });
}

const isControlPlane = (name: string): boolean => store().world.get('machines', name)?.role === 'control-plane';

/** Returns a choice for each fault that's currently possible. */
export function faultChoices(): Choice[] {
  const all = faultTools().flatMap((tool) =>
    possibleFaults(tool).map((action): Choice => ({
      id: `fault ${commandText(action)}`,
      group: 'fault',
      label: tool === 'repair' ? repairLabel(action) : actionLabel(action),
      hint: commandText(action),
      words: ['fault', 'break', tool, action.fault, ...(isControlPlane(action.target) ? ['control plane'] : [])],
      run: () => runFault(action),
    })),
  );
  return all.slice(0, MOST_FAULTS);
}

/** Returns the actions for the selected item. */
export function selectedChoices(
  t: Translate<'stage'>,
): { readonly name: string; readonly choices: Choice[] } | undefined {
  const { selected } = store().selection.getState();
  if (!selected) return undefined;
  const name = selected.kind === 'actor' ? selected.key : splitObjectKey(selected.key).name;
  const choices = menuItems(selected, t).flatMap((item): Choice[] =>
    !('onSelect' in item) || item.disabled
      ? []
      : [
          {
            id: `selected ${item.id} ${selected.key}`,
            group: 'selected',
            label: item.label,
            hint: name,
            words: [item.id],
            run: item.onSelect,
            ...(item.shortcut === undefined ? {} : { shortcut: item.shortcut }),
          },
        ],
  );
  return { name, choices };
}
