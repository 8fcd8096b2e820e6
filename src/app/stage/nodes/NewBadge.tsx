import { useContext } from 'react';
import { useStore } from 'zustand';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { parseTime } from '../../../protocol/time.ts';
import { ownersOf } from '../../../read-cluster/owners.ts';
import { useAppStore, viewUs } from '../../state/index.ts';
import { isTaught, useStageValue } from '../../kit/steps/useShownAction.ts';
import { LayersContext } from '../layers/layers.ts';
import type { Translate } from './PodFace.tsx';

interface NewBadgeProps {
  readonly record: ObjectRecord;
  readonly isReplacement: boolean;
  /** The pod's size. */
  readonly width: number;
  readonly height: number;
  readonly isBusy: boolean;
  readonly t: Translate;
}

/** A pod is marked as new for this long, in virtual time. */
const NEW_US = 30_000_000;

/** Only a lesson or a slide marks new pods. In free play, their travelers have shown where they came from. */
export const NewBadge = (props: NewBadgeProps) => useStageValue(isTaught) && <Badge {...props} />;

/** Marks a pod that was created a moment ago for a ReplicaSet or other owner that existed before. A replacement stays marked. */
function Badge({ record, isReplacement, width, height, isBusy, t }: NewBadgeProps) {
  const { world, playback, highlight, marks } = useAppStore();
  const { namespace, name, creationTimestamp } = record.object.metadata;
  const parent = ownersOf(world, record)[0]?.object;
  const createdUs = parseTime(creationTimestamp);
  const isLater = createdUs - parseTime(parent?.object.metadata.creationTimestamp) > 5_000_000;
  const isNew = useStore(playback, (state) => isLater && viewUs(state) - createdUs < NEW_US);
  const isFromEarlierSlide = useStore(highlight, ({ previousSlideUs }) => {
    if (!isNew || previousSlideUs === undefined) return false;
    // The timestamp has only whole seconds.
    const first = marks.about(`pods/${namespace}/${name}`).find(({ atUs }) => atUs >= createdUs);
    return (first?.atUs ?? createdUs) <= previousSlideUs;
  });
  const isFromEarlierAction = useStore(
    highlight,
    ({ listedAction }) => isNew && createdUs + 1_000_000 <= (world.get('actions', String(listedAction))?.atUs ?? 0),
  );
  // The word would cover the name of a small pod, or the suffix that a line of CPU use or an image has moved beside it.
  const hasLine = useContext(LayersContext).images || isBusy;
  const isSmall = height < 42 || (height < 58 && (width < 100 || hasLine));
  return isReplacement || (isNew && !isFromEarlierSlide && !isFromEarlierAction) ? (
    <span
      className={`tag tone--accent pod__new ${isSmall ? 'pod__new--small' : ''}`}
      title={t('pod.new')}
      data-text={isSmall ? '+' : t('pod.new')}
    />
  ) : null;
}
