import { type ActorRecord, inspectionOf } from '../../../protocol/index.ts';
import { type PlaybackState, useAppStore } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import type { ComponentDescriptor } from './descriptor.ts';

/** Throttles the revision to ten updates per second, which is as fast as anyone can read. */
const RUNNING_MS = 100;
const revisionOf = (record: ActorRecord | undefined): number | undefined => inspectionOf(record, 'etcd')?.revision;
const committed = ({ revision }: PlaybackState): number => revision;

/** Shows etcd's revision, which increases with every write. */
function Revision({ actor }: { readonly actor: string }) {
  const { world, playback } = useAppStore();
  const own = useThrottled(world.cell('actors', actor), revisionOf, RUNNING_MS);
  const last = useThrottled(playback, committed, RUNNING_MS);
  return (
    <span className="component__aside">
      rev <b className="mono">{own ?? last}</b>
    </span>
  );
}

export const etcd: ComponentDescriptor = {
  id: 'etcd',
  textKey: 'etcd',
  place: 'above',
  introduced: true,
  Aside: Revision,
  Inside: lazy(() => import('./inside/EtcdInside.tsx').then((module) => module.EtcdInside)),
};
