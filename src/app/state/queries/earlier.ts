import type { Change, ObjectRecord } from '../../../protocol/index.ts';
import type { World } from '../../../world/world.ts';

const changesSince = (world: World, fromUs: number | undefined, toUs = Infinity): readonly Change[] =>
  fromUs === undefined ? [] : (world.between(fromUs - 1, toUs) as Change[]).filter(({ table }) => table === 'objects');

/** An object as it was at `fromUs`, if it has been changed or deleted since. */
export const earlierVersion = (world: World, key: string, fromUs: number | undefined): ObjectRecord | undefined =>
  (changesSince(world, fromUs).find((change) => change.key === key)?.before ?? undefined) as ObjectRecord | undefined;

/** The last versions of the user's pods that were deleted in a period. */
export const podsDeletedIn = (world: World, fromUs: number | undefined, toUs: number): ObjectRecord[] =>
  changesSince(world, fromUs, toUs).flatMap(({ key, before, after }) =>
    before && !after && /^pods\/(?!kube-)/.test(key) ? (before as ObjectRecord) : [],
  );
