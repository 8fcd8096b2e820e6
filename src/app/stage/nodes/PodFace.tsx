import { useStore } from 'zustand';
import type { ObjectRecord } from '../../../protocol/index.ts';
import type { useTexts } from '../../i18n/index.ts';
import type { PodMark } from '../../registry/attachments/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { controllerOf, parseTime, viewUs } from '../../state/index.ts';
import { Sign } from '../../ui/index.ts';
import { PodMarkBadge } from '../attachments/PodMarkBadge.tsx';
import { classNames } from '../class-names.ts';
import { nameParts, podView, shortStatus, type PodView } from '../pod-view.ts';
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

/** The heights at which a large pod has four and five lines. */
const FOUR_LINES = 70;
const FIVE_LINES = 84;
/** A longer name is set in smaller type, and wraps if there is room. */
const SHORT_NAME = 8;
const ONE_LINE_NAME = 10;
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
export function PodFace({ podKey, record, size, width, height, isMixed, lost, mark: given, t }: FaceProps) {
  const view = podView(record);
  const sign = view.tone === 'ok' ? null : <Sign tone={view.tone} />;
  if (size === 'dot') return height >= 18 && view.tone === 'bad' ? sign : null;
  const { workload, suffix } = nameParts(record);
  if (size === 'suffix' && isMixed) return <span className="pod__workload" data-text={workload} />;
  if (size === 'suffix') return <b className="pod__suffix" data-text={view.name.slice(-5)} />;
  const mark = given ?? namespaceMark(record, size === 'tile' ? width / CHARACTER_WIDTH - workload.length : Infinity);
  const extra = (lost || view.restarts > 0) && <Counters podKey={podKey} restarts={view.restarts} lost={lost} t={t} />;
  const wraps = workload.length > ONE_LINE_NAME && height >= FOUR_LINES;
  const hasImageLine = size === 'large' && height >= (wraps ? FIVE_LINES : FOUR_LINES);
  const status = statusText(view, hasImageLine || lost, t);
  const badge = mark && <PodMarkBadge mark={mark} small={!hasImageLine || lost || view.restarts > 0} />;
  // Without a line of its own, a mark with a word takes the place of the suffix.
  const id = (hasImageLine ||
    size === 'card' ||
    (lost && size === 'large') ||
    !mark ||
    (mark.icon && (mark.short ?? '').length <= 1)) && <span className="pod__suffix" data-text={suffix} />;
  if (size !== 'large')
    return (
      <>
        <span className="pod__line">
          <b className="pod__name" data-text={workload} />
          {id}
          {size === 'tile' && (badge || sign)}
        </span>
        {size === 'card' && (
          <span className="pod__line pod__status">
            {/* The fill already says that it is Ready, and a mark's text needs the room. */}
            {(lost || !(view.ready && mark && !mark.icon)) && <span className="pod__word" data-text={status} />}
            {extra}
            {!lost && badge}
          </span>
        )}
      </>
    );
  return (
    <>
      <b
        className={classNames(
          'pod__name',
          workload.length > SHORT_NAME && 'pod__name--long',
          wraps && 'pod__name--wraps',
        )}
        data-text={workload}
      />
      <span className="pod__line">
        {id}
        {!hasImageLine && !lost && badge}
        {!hasImageLine && extra}
      </span>
      {hasImageLine && (
        <span className="pod__line">
          {badge}
          {!mark && !lost && view.restarts === 0 && (
            <span className="pod__image">
              <span className="pod__word" data-text={view.isStandIn ? t('pod.standIn') : view.image.name} />
              {!view.isStandIn && <span data-text={view.image.tag} />}
            </span>
          )}
          {extra}
        </span>
      )}
      <span className="pod__word pod__status" data-text={status} />
    </>
  );
}

/** The fill shows that a pod is Ready, so a stand-in can say what it is here unless `keepsStatus` is set. */
function statusText({ status, ready, isStandIn }: PodView, keepsStatus: boolean, t: Translate): string {
  if (status !== 'Running') return shortStatus(status);
  if (!ready) return t('pod.notReady');
  return isStandIn && !keepsStatus ? t('pod.standIn') : status;
}

function Counters({
  podKey,
  restarts,
  lost,
  t,
}: Pick<FaceProps, 'podKey' | 'lost' | 't'> & { readonly restarts: number }) {
  return (
    <>
      {restarts > 0 && <span title={t('pod.restarts', { count: restarts })} data-text={`↻${restarts}`} />}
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
  const { world, playback } = useAppStore();
  const { namespace, creationTimestamp } = record.object.metadata;
  const owner = controllerOf(record);
  const parent = owner && world.object(`${owner.kind.toLowerCase()}s/${namespace}/${owner.name}`);
  const createdUs = parseTime(creationTimestamp);
  const isLater = createdUs - parseTime(parent?.object.metadata.creationTimestamp) > 5_000_000;
  const isNew = useStore(playback, (state) => isLater && viewUs(state) - createdUs < NEW_US);
  return isNew ? <span className="pod__new" data-text={t('pod.new')} /> : null;
}
