import type { Change, ObjectRecord } from '../../protocol/index.ts';
import type { World } from './world.ts';

/** An object as it was at `fromUs`, if it has been changed or deleted since. */
export function earlierVersion(world: World, key: string, fromUs: number | undefined): ObjectRecord | undefined {
  const changes = fromUs === undefined ? [] : (world.between(fromUs - 1, Infinity) as readonly Change[]);
  return (changes.find((change) => change.key === key)?.before as ObjectRecord | null | undefined) ?? undefined;
}
