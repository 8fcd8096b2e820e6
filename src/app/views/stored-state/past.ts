// What the Storage and Configuration views need from the history: what was deleted, and what data was replaced.
import type { Change, ObjectRecord } from '../../../protocol/index.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

/** A version of an object that ended at `atUs`. `after` is null if the object was deleted. */
export interface Ending {
  readonly key: string;
  readonly atUs: number;
  readonly before: ObjectRecord;
  readonly after: ObjectRecord | null;
}

const DELETIONS = /^(pods|persistentvolumeclaims|persistentvolumes|volumeattachments)\/(?!kube-system\/)/;
const UPDATES = /^(configmaps|secrets)\/(?!kube-system\/)/;
const MAX_ENDINGS = 1_000;

const scans = new WeakMap<World, { last: Change | undefined; endings: Ending[] }>();

const isWanted = ({ table, key, before, after }: Change): boolean =>
  table === 'objects' && Boolean(before) && (after ? UPDATES : DELETIONS).test(key);

/** The endings up to the time being viewed, oldest first. Each change is scanned once, unless the history branches. */
export function endingsOf(snapshot: Pick<Snapshot, 'world' | 'atUs'>): readonly Ending[] {
  const { world, atUs } = snapshot;
  const { last, endings } = scans.get(world) ?? { endings: [] };
  const changes = world.between((last?.atUs ?? 0) - 1, Math.max(atUs, last?.atUs ?? 0)) as readonly Change[];
  const start = last ? changes.indexOf(last) + 1 : 0;
  if (last && start === 0) {
    scans.delete(world);
    return endingsOf(snapshot);
  }
  // A change has no `before` until it has been applied.
  const fresh = changes.slice(start).filter(({ before }) => before !== undefined);
  const all = [...endings, ...(fresh.filter(isWanted) as Ending[])].slice(-MAX_ENDINGS);
  scans.set(world, { last: fresh.at(-1) ?? last, endings: all });
  return all.filter((ending) => ending.atUs <= atUs);
}
