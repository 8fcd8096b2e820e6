import { Box, Trash2, X } from 'lucide-react';
import { useContext } from 'react';
import { useStore } from 'zustand';
import type { ObjectRecord } from '../../../protocol/index.ts';
import type { useTexts } from '../../i18n/index.ts';
import type { PodMark } from '../../registry/attachments/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { controllerOf, parseTime, viewUs } from '../../state/index.ts';
import { Sign } from '../../ui/index.ts';
import { PodMarkBadge } from '../attachments/PodMarkBadge.tsx';
import { classNames } from '../class-names.ts';
import { textWidth } from '../layout/names.ts';
import { nameParts, podView, type PodView } from '../pod-view.ts';
import { NamesContext } from '../useNames.ts';
import type { PodSize } from './slots.ts';

/** Passed down as a prop, because a hook in each of hundreds of pods is measurably slower. */
export type Translate = ReturnType<typeof useTexts<'stage'>>['t'];

interface FaceProps {
  readonly podKey: string;
  readonly record: ObjectRecord;
  readonly size: PodSize;
  readonly width: number;
  readonly height: number;
  /** Whether its node has pods of several workloads. */
  readonly isMixed: boolean;
  /** Whether its node has failed. */
  readonly lost: boolean;
  readonly mark: PodMark | undefined;
  readonly t: Translate;
}

/** The height at which a large pod has four lines. */
const FOUR_LINES = 70;
/** The widths of a pod's border and padding, of its icon with its gap, and of its suffix or a counter. */
const [PADDING, ICON_WIDTH, SUFFIX_WIDTH, COUNTER_WIDTH] = [12, 16, 40, 28];
/** The pixels that a tile needs for each character of its name and namespace, with their padding. */
const CHARACTER_WIDTH = 8;

/**
 * Names the namespace of a user's pod outside `default`, if it fits into `room` characters. An add-on's pod usually
 * starts with its namespace anyway.
 */
function namespaceMark({ object: { metadata } }: ObjectRecord, room: number): PodMark | undefined {
  const { namespace = 'default', name = '' } = metadata;
  if (namespace.length > room) return undefined;
  return /^(default$|kube-)/.test(namespace) || name.startsWith(`${namespace}-`) ? undefined : { text: namespace };
}

/** As much of a pod's name, version and status as its size allows. The text is generated content, set by `data-text`. */
export function PodFace(props: FaceProps) {
  const { record, size, width, height, isMixed } = props;
  const { labelOf } = useContext(NamesContext);
  const view = podView(record);
  if (size === 'dot') return height >= 18 && view.tone === 'bad' ? <Sign tone={view.tone} /> : null;
  const { workload } = nameParts(record);
  const isEvicted = record.object['status']?.reason === 'Evicted';
  if (isEvicted && (size === 'suffix' || size === 'tile'))
    return <span className="pod__workload" data-text="Evicted" />;
  if (size === 'suffix' && isMixed) return <span className="pod__workload" data-text={labelOf(workload, width)} />;
  if (size === 'suffix') return <b className="pod__suffix" data-text={view.name.slice(-5)} />;
  const Face = size === 'tile' ? TileFace : size === 'card' ? CardFace : LargeFace;
  return <Face {...props} label={labelOf(workload, width - PADDING)} />;
}

type LabeledProps = FaceProps & { readonly label: string };

/** The pod's icon and its workload's name. The icon gives way to a long name. */
function Title({ label, width, record }: Pick<LabeledProps, 'label' | 'width' | 'record'>) {
  const Icon = record.object.metadata.deletionTimestamp ? Trash2 : podView(record).tone === 'bad' ? X : Box;
  return (
    <>
      {textWidth(label) + PADDING + ICON_WIDTH <= width && <Icon size={13} aria-hidden="true" />}
      <b className="pod__name" data-text={label} />
    </>
  );
}

function TileFace({ record, label, width, mark: given }: LabeledProps) {
  const { suffix } = nameParts(record);
  const mark = given ?? namespaceMark(record, width / CHARACTER_WIDTH - label.length - 2);
  // The suffix tells a pod from its siblings, so it matters more than the icon.
  const hasSuffix = !mark && suffix !== '' && textWidth(label) + PADDING + SUFFIX_WIDTH <= width;
  return (
    <span className="pod__line">
      <Title label={label} record={record} width={width - (hasSuffix ? SUFFIX_WIDTH : mark ? COUNTER_WIDTH : 0)} />
      {hasSuffix && <span className="pod__suffix" data-text={suffix} />}
      {mark && <PodMarkBadge mark={mark} small />}
    </span>
  );
}

/** Two lines. The second has the status, unless the fill already says that the pod is Ready. */
function CardFace({ podKey, record, label, width, lost, mark: given, t }: LabeledProps) {
  const view = podView(record);
  const hasCounters = lost || view.restarts > 0;
  const isWell = view.ready && view.status === 'Running' && !lost;
  const mark = given ?? namespaceMark(record, width / CHARACTER_WIDTH - 6);
  return (
    <>
      <span className="pod__line">
        <Title label={label} record={record} width={width - (hasCounters ? COUNTER_WIDTH : 0)} />
        {hasCounters && <Counters podKey={podKey} restarts={view.restarts} lost={lost} t={t} />}
      </span>
      <span className="pod__line">
        {!isWell && <span className="pod__word pod__status" data-text={statusText(view, t)} />}
        {isWell && (!mark || mark.icon || !given) && (
          <span className="pod__suffix" data-text={nameParts(record).suffix} />
        )}
        {mark && !lost && (isWell || mark.icon) && <PodMarkBadge mark={mark} small />}
      </span>
    </>
  );
}

/** Three or four lines: the name, the suffix, the image and the status. A long status takes the line above it too. */
function LargeFace({ podKey, record, label, width, height, lost, mark: given, t }: LabeledProps) {
  const view = podView(record);
  const status = statusText(view, t);
  const wraps = textWidth(status) * 0.88 > width - PADDING;
  const lines = (height >= FOUR_LINES ? 4 : 3) - (wraps ? 1 : 0);
  const mark = given ?? namespaceMark(record, Infinity);
  const counters = (lost || view.restarts > 0) && (
    <Counters podKey={podKey} restarts={view.restarts} lost={lost} t={t} />
  );
  // Without a line of its own, a mark with a word takes the place of the suffix.
  const inlineMark = lines === 3 && !counters && mark;
  const hasSuffix = !inlineMark || (mark.icon && (mark.short ?? '').length <= 1);
  return (
    <>
      <span className="pod__line">
        <Title label={label} record={record} width={width - (lines === 2 && counters ? COUNTER_WIDTH : 0)} />
        {lines === 2 && counters}
      </span>
      {lines >= 3 && (
        <span className="pod__line">
          {hasSuffix && <span className="pod__suffix" data-text={nameParts(record).suffix} />}
          {inlineMark && <PodMarkBadge mark={mark} small />}
          {counters}
        </span>
      )}
      {lines === 4 && (
        <span className="pod__line">
          {mark ? (
            <PodMarkBadge mark={mark} small={false} />
          ) : (
            <span className="pod__image">
              <span className="pod__word" data-text={view.isStandIn ? t('pod.standIn') : view.image.name} />
              {!view.isStandIn && <span data-text={view.image.tag} />}
            </span>
          )}
        </span>
      )}
      <span
        className={classNames('pod__word pod__status', wraps && 'pod__status--wraps')}
        data-text={wraps ? status.replace(/(?<=[a-z:])(?=[A-Z])/g, '\u200b') : status}
      />
    </>
  );
}

/** The STATUS column of `kubectl get pods`. For a pod that runs but isn't Ready, that alone would mislead. */
const statusText = ({ status, ready }: PodView, t: Translate): string =>
  status === 'Running' && !ready ? t('pod.notReady') : status;

function Counters({
  podKey,
  restarts,
  lost,
  t,
}: Pick<FaceProps, 'podKey' | 'lost' | 't'> & { readonly restarts: number }) {
  return (
    <>
      {restarts > 0 && (
        <span className="pod__restarts" title={t('pod.restarts', { count: restarts })} data-text={`↻${restarts}`} />
      )}
      {lost && <EvictionCountdown podKey={podKey} t={t} />}
    </>
  );
}

/** The time until a pod on a failed node is evicted. */
function EvictionCountdown({ podKey, t }: { readonly podKey: string; readonly t: Translate }) {
  const { world, playback } = useAppStore();
  const atUs = useStore(world.cell('objects', podKey), (record) => record && podView(record).evictedAtUs);
  const seconds = useStore(playback, (state) =>
    atUs === undefined ? 0 : Math.max(0, Math.ceil((atUs - viewUs(state)) / 1_000_000)),
  );
  if (seconds === 0) return null;
  const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  return <span className="pod__countdown" title={t('pod.evictedIn', { time })} data-text={time} />;
}

/** A pod is marked as new for this long, in virtual time. */
const NEW_US = 30_000_000;

/** Marks a pod that was created a moment ago for a ReplicaSet or other owner that existed before. */
export function NewBadge({ record, t }: Pick<FaceProps, 'record' | 't'>) {
  const { world, playback, highlight, marks } = useAppStore();
  const { namespace, name, creationTimestamp } = record.object.metadata;
  const owner = controllerOf(record);
  const parent = owner && world.object(`${owner.kind.toLowerCase()}s/${namespace}/${owner.name}`);
  const createdUs = parseTime(creationTimestamp);
  const isLater = createdUs - parseTime(parent?.object.metadata.creationTimestamp) > 5_000_000;
  const isNew = useStore(playback, (state) => isLater && viewUs(state) - createdUs < NEW_US);
  const isFromEarlierSlide = useStore(highlight, ({ previousSlideUs }) => {
    if (!isNew || previousSlideUs === undefined) return false;
    // The timestamp has only whole seconds.
    const first = marks.about(`pods/${namespace}/${name}`).find(({ atUs }) => atUs >= createdUs);
    return (first?.atUs ?? createdUs) <= previousSlideUs;
  });
  return isNew && !isFromEarlierSlide ? <span className="pod__new" data-text={t('pod.new')} /> : null;
}
