import { Box, Trash2, X } from 'lucide-react';
import { useContext } from 'react';
import { useStore } from 'zustand';
import type { LoadReading, ObjectRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { isTerminating } from '../../../read-cluster/objects.ts';
import { type PodStatus, podStatusOf } from '../../../read-cluster/pod-status.ts';
import { isStaticPod } from '../../../read-cluster/pods.ts';
import type { useTexts } from '../../i18n/index.ts';
import type { PodMark } from '../../kit/attachments/index.ts';
import { useAppStore, viewUs } from '../../state/index.ts';
import { Sign } from '../../ui/index.ts';
import { PodMarkBadge } from '../attachments/PodMarkBadge.tsx';
import { DEFAULT_TOLERATION_US, tolerationOf } from '../../../read-cluster/node-failure.ts';
import { LayersContext } from '../layers/layers.ts';
import { clamp } from '../../kit/look/geometry.ts';
import { MONO_WIDTH, textWidth } from '../../kit/look/text-width.ts';
import { nameParts, workloadLabel } from '../../../read-cluster/pod-names.ts';
import { NamesContext } from '../useNames.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { cpuText, queueText } from './pod-load.ts';
import { detailsOf, fitsIn, statusLines } from './pod-texts.ts';
import { podHeightFor, type PodSize } from './slots.ts';
import { readLabels, shortKey, type ReadLabel } from '../object-layers/read-labels.ts';
import { ObjectLayerContext } from '../object-layers/useObjectLayer.ts';

/** Passed down as a prop, because a hook in each of hundreds of pods is measurably slower. */
export type Translate = ReturnType<typeof useTexts<'stage'>>['t'];

interface FaceProps {
  readonly podKey: string;
  readonly record: ObjectRecord;
  readonly size: PodSize;
  readonly width: number;
  readonly height: number;
  /** Whether its node has failed. */
  readonly lost: boolean;
  readonly mark: PodMark | undefined;
  readonly load?: LoadReading | undefined;
  /** The free height under it. */
  readonly below?: number;
  readonly t: Translate;
}

/** The widths of a pod's border and padding, and of its suffix or a counter. */
const [PADDING, SUFFIX_WIDTH, COUNTER_WIDTH] = [12, 40, 28];
/** The pixels that a tile needs for each character of its name and namespace, with their padding. */
const CHARACTER_WIDTH = 8;
const CPU_BAR_HEIGHT = 9;
/** With this many workloads, a pod that has room for only one part of its name shows its suffix. */
const FEW_WORKLOADS = 2;

const suffixWidth = (suffix: string): number => suffix.length * MONO_WIDTH + 3;

/**
 * Names the namespace of a user's pod outside `default`, if it fits into `room` characters. An add-on's pod usually
 * starts with its namespace anyway.
 */
function namespaceMark({ object: { metadata } }: ObjectRecord, room: number): PodMark | undefined {
  const { namespace = 'default', name = '' } = metadata;
  if (namespace.length > room) return undefined;
  return /^(default$|kube-)/.test(namespace) || name.startsWith(`${namespace}-`) ? undefined : { text: namespace };
}

/** Set if the kubelet evicted or rejected the pod. */
const kubeletReason = ({ object }: ObjectRecord): string | undefined =>
  /^(Evicted|OutOf.*)$/.exec(object['status']?.reason ?? '')?.[0];

/** As much of a pod's name, version and status as its size allows. The text is generated content, set by `data-text`. */
export function PodFace(props: FaceProps) {
  const { record, size, height } = props;
  // A large pod's padding grows with its width, by up to 6 px in all.
  const width = props.width - (size === 'large' ? clamp(props.width - 94, 0, 6) : 0);
  const { labelOf, count } = useContext(NamesContext);
  const { selectors = [] } = useContext(ObjectLayerContext) ?? {};
  const { world } = useAppStore();
  const view = podStatusOf(record);
  if (size === 'dot') return height >= 18 && view.tone === 'bad' ? <Sign tone={view.tone} /> : null;
  const [workload, { suffix }] = [workloadLabel(world, record), nameParts(record)];
  // An ordinal such as a StatefulSet's says too little by itself.
  const brief = suffix.length < 5 ? labelOf(workload, width - PADDING - suffixWidth(suffix)) + `-${suffix}` : suffix;
  const ownName = suffix !== '' && count <= FEW_WORKLOADS && !props.podKey.startsWith('pods/kube-') ? brief : undefined;
  const reason = kubeletReason(record);
  if (reason && (size === 'suffix' || size === 'tile')) return <span className="pod__workload" data-text={reason} />;
  if (size === 'suffix' && !ownName && (count > 1 || props.podKey.startsWith('pods/kube-')))
    return <span className="pod__workload" data-text={labelOf(workload, width)} />;
  if (size === 'suffix') return <b className="pod__suffix" data-text={view.name.slice(-5)} />;
  const Face = size === 'tile' ? TileFace : CardFace;
  const labels = readLabels(selectors, record.object.metadata.labels);
  // A mark that is only text would repeat the labels.
  const mark = labels.length > 0 && !props.mark?.icon ? undefined : props.mark;
  // A StatefulSet's pod is known by its whole name, as its disk is.
  const name =
    controllerOf(record)?.kind === 'StatefulSet'
      ? { label: brief, suffix: '', ownName: brief }
      : { label: labelOf(workload, width - PADDING), suffix, ownName };
  return <Face {...props} {...{ width, mark, labels }} {...name} />;
}

interface LabeledProps extends FaceProps {
  /** Its workload's name. */
  readonly label: string;
  readonly suffix: string;
  /** What replaces `label` if the suffix has no other place. */
  readonly ownName: string | undefined;
  readonly labels: readonly ReadLabel[];
}

/** Its workload's name and the pod's icon, in type of up to `most` pixels. The icon gives way to a long name. */
function Title({
  label,
  width,
  record,
  most = 12,
}: Pick<LabeledProps, 'label' | 'width' | 'record'> & { readonly most?: number }) {
  const Icon = isTerminating(record) ? Trash2 : podStatusOf(record).tone === 'bad' ? X : Box;
  const size = [17, 14].find((one) => one <= most && textWidth(label, { size: one }) + PADDING <= width) ?? 12;
  // Pods of one size all have the usual icon, or none does.
  const longest = (useContext(NamesContext).width * size) / 12;
  const nameWidth = Math.max(textWidth(label, { size }), Icon === Box ? Math.max(longest, SUFFIX_WIDTH) : 0);
  return (
    <>
      {nameWidth + PADDING + size + 8 <= width && <Icon size={size - 1} aria-hidden="true" />}
      <b className="pod__name" style={{ fontSize: size }} data-text={label} />
    </>
  );
}

function TileFace({ record, label, suffix, ownName, width, mark: given, t }: LabeledProps) {
  const view = podStatusOf(record);
  if (ownName && (view.tone === 'bad' || textWidth(label) + PADDING + suffixWidth(suffix) > width)) {
    const free = width - PADDING - textWidth(ownName);
    const [status] = view.tone === 'bad' ? statusLines(statusText(view, t), free - 8, 1).filter(fitsIn(free - 4)) : [];
    return (
      <span className="pod__line">
        <Title label={ownName} record={record} width={width - (status ? textWidth(status) : 0)} />
        {status && <span className="pod__status" data-text={status} />}
      </span>
    );
  }
  const room = width - PADDING - textWidth(label);
  // A mark never shortens the name.
  const mark = [given, namespaceMark(record, (room - SUFFIX_WIDTH) / CHARACTER_WIDTH)].find(
    (one) => one && (one.icon ?? textWidth(one.text, { bold: false }) + 6 <= room),
  );
  const markWidth = !mark ? 0 : mark.icon ? COUNTER_WIDTH : textWidth(mark.text);
  // The suffix tells a pod from its siblings, so it matters more than the icon.
  const hasSuffix = suffix !== '' && markWidth + suffixWidth(suffix) <= room;
  return (
    <span className="pod__line">
      <Title label={label} record={record} width={width - markWidth - (hasSuffix ? suffixWidth(suffix) : 0)} />
      {hasSuffix && <span className="pod__suffix" data-text={suffix} />}
      {mark && <PodMarkBadge mark={mark} small />}
    </span>
  );
}

/** Shares the lines under a pod's name among its status, labels, mark, queue, layers and CPU use, in that order. */
function useLines(props: LabeledProps, keepsSuffixLine: boolean) {
  const { record, labels, width, height, lost, mark, load, t } = props;
  const layers = useContext(LayersContext);
  const view = podStatusOf(record);
  const room = [4, 3, 2].find((lines) => podHeightFor(lines) + (load ? CPU_BAR_HEIGHT : 0) <= height) ?? 1;
  // The fill already says that a pod is Ready.
  const isWell = view.ready && view.status === 'Running' && !lost;
  const status = isWell ? [] : statusLines(kubeletReason(record) ?? statusText(view, t), width - PADDING, room);
  const read = labels.slice(0, room - status.length);
  const hasMarkLine = mark !== undefined && room > status.length + read.length;
  const free = room - status.length - read.length - Number(hasMarkLine);
  const queue = load && [queueText(load, props)].filter(fitsIn(width - PADDING)).find(Boolean);
  const needed = [...(queue ? [queue] : []), ...detailsOf(record, layers, width - PADDING, labels.length > 0)]
    .filter((text) => text !== mark?.text)
    .slice(0, free);
  const hasCpuLine = load && free - needed.length > Number(keepsSuffixLine);
  const details = hasCpuLine ? [...needed, cpuText(load, width - PADDING)] : needed;
  return { room, status, read, hasMarkLine, details, spare: free - details.length };
}

/** The name and the lines under it. The suffix gets a line that is left, or stands beside the name, or replaces it. */
function CardFace(props: LabeledProps) {
  const { podKey, record, suffix, ownName, width, height, lost, mark, t } = props;
  const view = podStatusOf(record);
  const bothWidth = textWidth(props.label) + PADDING + suffixWidth(suffix);
  const { room, status, read, hasMarkLine, details, spare } = useLines(props, suffix !== '' && bothWidth > width);
  // The node's own countdown stands for the pods with the usual toleration.
  const isTimed = lost && view.evictedAtUs !== undefined && tolerationOf(record) !== DEFAULT_TOLERATION_US;
  const hasCounters = view.restarts > 0 || isTimed;
  const icon = !hasMarkLine && mark?.icon && <PodMarkBadge mark={mark} small />;
  const counters = hasCounters && <Counters podKey={podKey} restarts={view.restarts} isTimed={isTimed} t={t} />;
  const isOwn = ownName !== undefined && spare === 0 && bothWidth + (counters || icon ? COUNTER_WIDTH : 0) > width;
  const label = isOwn ? ownName : props.label;
  // A counter never shortens the name. It takes the suffix's line instead.
  const beside = textWidth(label) + PADDING + COUNTER_WIDTH <= width && (counters || icon);
  const below = spare > 0 && !beside && counters;
  const titleWidth = width - (beside ? COUNTER_WIDTH : 0);
  // Three lines would touch a low pod's outline.
  const isInline = !isOwn && spare <= Number(spare < room && height < 58) && suffix !== '' && bothWidth <= titleWidth;
  const note =
    spare > Number(suffix !== '') && (isStaticPod(record) ? t('pod.static') : namespaceMark(record, Infinity)?.text);
  const most = height < 40 ? 12 : height >= 58 && (spare > 1 || height - podHeightFor(room) >= 4) ? 17 : 14;
  return (
    <>
      <span className="pod__line pod__line--title">
        <Title
          label={label}
          record={record}
          most={isOwn ? 12 : note ? Math.min(most, 14) : most}
          width={titleWidth - (isInline ? suffixWidth(suffix) : 0)}
        />
        {isInline && <span className="pod__suffix" data-text={suffix} />}
        {beside}
      </span>
      {below && <span className="pod__line">{below}</span>}
      {spare > Number(below !== false) && !isInline && suffix !== '' && (
        <span className="pod__suffix" data-text={suffix} />
      )}
      {[...details, ...(note ? [note] : [])].map((text) => (
        <span key={text} className="pod__word" data-text={text} />
      ))}
      <Labels labels={read} width={width} t={t} />
      {hasMarkLine && mark && (
        <span className="pod__line">
          <PodMarkBadge mark={mark} small={false} />
        </span>
      )}
      {status.map((text) => (
        <span
          key={text}
          className={width < 74 ? 'pod__word pod__status pod__status--tight' : 'pod__word pod__status'}
          data-text={text}
        />
      ))}
    </>
  );
}

/** The labels that the drawn selectors read. A long value that matches becomes a check mark, because the selector has it. */
function Labels({ labels, width, t }: Pick<LabeledProps, 'labels' | 'width' | 't'>) {
  const textOf = ({ key, value, isMatch }: ReadLabel): string => {
    if (value === undefined) return t('pod.noLabel', { key: shortKey(key) });
    const whole = `${shortKey(key)}=${value}`;
    return isMatch && textWidth(whole) > width - PADDING ? `${shortKey(key)} ✓` : whole;
  };
  return labels.map((label) => (
    <b
      key={label.key}
      className={label.isMatch ? 'pod__word pod__label' : 'pod__word pod__label pod__label--other'}
      data-text={textOf(label)}
    />
  ));
}

/** The STATUS column of `kubectl get pods`. For a pod that runs but isn't Ready, that alone would mislead. */
const statusText = ({ status, ready }: PodStatus, t: Translate): string =>
  status === 'Running' && !ready ? t('pod.notReady') : status;

function Counters({
  podKey,
  restarts,
  isTimed,
  t,
}: Pick<FaceProps, 'podKey' | 't'> & { readonly restarts: number; readonly isTimed: boolean }) {
  return (
    <>
      {restarts > 0 && (
        <span className="pod__restarts" title={t('pod.restarts', { count: restarts })} data-text={`↻${restarts}`} />
      )}
      {isTimed && <EvictionCountdown podKey={podKey} t={t} />}
    </>
  );
}

/** The time until a pod on a failed node is evicted. */
function EvictionCountdown({ podKey, t }: { readonly podKey: string; readonly t: Translate }) {
  const { world, playback } = useAppStore();
  const atUs = useStore(world.cell('objects', podKey), (record) => record && podStatusOf(record).evictedAtUs);
  const seconds = useStore(playback, (state) =>
    atUs === undefined ? 0 : Math.max(0, Math.ceil((atUs - viewUs(state)) / SECOND_US)),
  );
  if (seconds === 0) return null;
  const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  return <span className="pod__countdown" title={t('pod.evictedIn', { time })} data-text={time} />;
}
