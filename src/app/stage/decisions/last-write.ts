import type { Change, ObjectRecord } from '../../../protocol/index.ts';
import { fieldChanges, type World } from '../../state/index.ts';

/** A write to etcd. `field` is the path of a field that changed, and is absent if the key was created or deleted. */
export interface Write {
  readonly key: string;
  readonly type: 'created' | 'updated' | 'deleted';
  readonly field?: string;
}

/** A write is shown for this long, in virtual time. */
const SHOWN_US = 5_000_000;
/** Writes that go on all the time. */
const BACKGROUND = /^(leases|events|endpoints)\/|\/kube-system\//;
const ROUTINE_FIELD = /^metadata\.annotations|Time$|observedGeneration$/;

/** The path of the most notable field that a write changed. Undefined if it changed only routine fields. */
function changedField(before: ObjectRecord, after: ObjectRecord): string | undefined {
  const paths = fieldChanges(before.object, after.object, 12).map(({ path }) => path);
  const notable = paths.filter((path) => !ROUTINE_FIELD.test(path));
  const field = notable.find((path) => /^(spec|data)\b|^status\.phase|deletionTimestamp/.test(path)) ?? notable[0];
  return field?.replace(/(conditions)\[.*/, '$1');
}

/** The latest write to one of the user's objects or to a Node, if there was one in the last few seconds. */
export function lastWrite(world: World, nowUs: number, sinceUs = -Infinity): Write | undefined {
  const changes = world.between(Math.max(nowUs - SHOWN_US, sinceUs), nowUs);
  for (let index = changes.length - 1; index >= 0; index--) {
    const { table, key, before, after } = changes[index] as Change;
    if (table !== 'objects' || BACKGROUND.test(key) || !world.filter.shows(key)) continue;
    if (!before || !after) return { key, type: after ? 'created' : 'deleted' };
    const field = changedField(before as ObjectRecord, after as ObjectRecord);
    if (field !== undefined) return { key, type: 'updated', field };
  }
  return undefined;
}
