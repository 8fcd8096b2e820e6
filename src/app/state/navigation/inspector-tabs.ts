import type { Marks } from '../../../world/marks.ts';
import type { Target, InspectorTab } from './selection.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import type { World } from '../../../world/world.ts';

/** Whether an inspector tab is empty for a target. If so, selecting the target opens the overview instead. */
export function isEmptyTab(
  { marks, world }: { readonly marks: Marks; readonly world: World },
  to: Target,
  view: InspectorTab,
) {
  switch (view) {
    case 'why':
      return to.kind === 'actor'
        ? !marks.about('').some(({ actor, kind }) => actor === to.key && kind !== 'commit')
        : !marks.about(to.key).some(({ kind }) => kind !== 'commit');
    case 'inside':
      return to.kind === 'actor' ? world.get('actors', to.key)?.inspection == null : !to.key.startsWith('nodes/');
    case 'events':
      return to.kind === 'actor' || !hasEvents(world, to.key);
    default:
      return to.kind === 'actor' && view !== 'overview';
  }
}

function hasEvents(world: World, key: string): boolean {
  const { resource, name } = splitObjectKey(key);
  return world.byResource.keys('events').some((event) => {
    const about = world.object(event)?.object['involvedObject'];
    return about?.name === name && `${String(about?.kind).toLowerCase()}s` === resource;
  });
}
