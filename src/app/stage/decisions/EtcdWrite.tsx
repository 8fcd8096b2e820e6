import { useMemo } from 'react';
import { useStore } from 'zustand';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, viewUs, viewUsEvery } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { useRevision } from '../desired-state/useWorkloads.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { lastWrite } from './last-write.ts';

/** A long path is cut down to the field's own name. */
const shortField = (path: string, most: number): string =>
  path.length <= most ? path : path.slice(path.lastIndexOf('.') + 1);

const everySecond = viewUsEvery(1_000_000);

/**
 * The key and field that etcd has just written, or else its role. Field names are a detail, so they appear only
 * while etcd is the subject. A large cluster doesn't report single writes.
 */
export function EtcdWrite({
  actor,
  role,
  narrow,
}: {
  readonly actor: string;
  readonly role: string;
  readonly narrow: boolean;
}) {
  const { t } = useTexts('mechanism');
  const { world, playback, largeCluster, highlight, settings, storyPlayer } = useAppStore();
  const sinceUs = useStore(highlight, (state) => state.previousSlideUs);
  const large = useStore(largeCluster.changes, () => largeCluster.exists);
  const isSubject = [
    useIsHighlighted(actor),
    useSelected(actor),
    useStore(settings, ({ instruments }) => instruments),
    useStore(storyPlayer.state, ({ scene }) => scene !== null),
  ].includes(true);
  const moment = `${useRevision()} ${useThrottled(playback, everySecond, 300)}`;
  const write = useMemo(
    () =>
      large || !isSubject || world.isConcealed ? undefined : lastWrite(world, viewUs(playback.getState()), sinceUs),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `moment` says when the world or the time has changed
    [world, playback, large, isSubject, moment, sinceUs],
  );
  if (!write)
    return (
      <span className="etcd-write etcd-write--idle" title={role}>
        {role}
      </span>
    );
  const { resource, name } = splitObjectKey(write.key);
  const field = write.field && shortField(write.field, narrow ? 16 : 22);
  const what = field ?? t(write.type === 'created' ? 'write.created' : 'write.deleted');
  return (
    <span className="etcd-write" title={`${write.key}: ${write.field ?? what}`}>
      <span>
        {narrow ? '' : `${resource}/`}
        {shortPodName(name)}
      </span>
      <b>{what}</b>
    </span>
  );
}
