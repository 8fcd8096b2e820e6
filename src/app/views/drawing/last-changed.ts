import type { ObjectRecord } from '../../../protocol/index.ts';
import { ownerKeyOf } from '../../../read-cluster/owners.ts';
import type { Store } from '../../state/index.ts';

/** A large manifest has no single subject, so only its first objects count. */
const MAX_KEYS = 20;

/**
 * The objects that the user's last change up to `atUs` was about. A deleted object's owner takes its place. A lesson
 * chooses its own subjects, and a cluster's setup isn't the user's change.
 */
export function lastChanged({ world, marks, lesson, branches }: Store, atUs: number): string[] {
  if (lesson.getState().id !== '') return [];
  const writtenUs = world.userWrites.findLast((write) => write.atUs <= atUs)?.atUs ?? -1;
  const aimed = marks.actsUntil(atUs).findLast(({ about }) => about !== '');
  if (Math.max(writtenUs, aimed?.atUs ?? -1) < branches.ownFromUs) return [];
  if (aimed && aimed.atUs > writtenUs) {
    const pod = aimed.about
      .replace(/^pods\//, '')
      .split('/', 2)
      .join('/');
    return [aimed.about, `pods/${pod}`, `pods/default/${pod}`].filter((key) => world.object(key));
  }
  const command = marks.lastAct(writtenUs);
  if (command?.method === 'import') return [];
  return world.userWrites
    .filter((write) => write.atUs >= (command?.atUs ?? writtenUs) && write.atUs <= writtenUs)
    .slice(0, MAX_KEYS)
    .map(({ key, after }) => (world.object(key) || !after ? key : (ownerKeyOf(after as ObjectRecord) ?? key)))
    .filter((key) => world.object(key));
}
