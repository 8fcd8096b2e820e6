import { memo, useContext, useMemo, useState, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import { enforcesPolicies, inspectionOf, type ObjectRecord } from '../../../protocol/index.ts';
import { isTerminating } from '../../../read-cluster/objects.ts';
import { describePod, podStatusOf } from '../../../read-cluster/pod-status.ts';
import { isStaticPod, nodeNameOf } from '../../../read-cluster/pods.ts';
import type { PodMark } from '../../kit/attachments/index.ts';
import { isRelated } from '../../kit/attachments/related.ts';
import { type Cell, refersTo, useAppStore, type World } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { useWorkloadStyle, versionOf } from '../../kit/look/workload-colors.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { NewBadge } from './NewBadge.tsx';
import { PodFace, type Translate } from './PodFace.tsx';
import type { Tone } from '../../ui/index.ts';
import { useMotion, type Motion } from '../motion.ts';
import { InvolvedContext } from '../involved.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import { isCrowded } from '../../kit/look/crowd.ts';
import { describeLoad } from '../../kit/components/load-text.ts';
import { looksReady } from '../../state/queries/stale-ready.ts';
import { usePodLoad } from './pod-load.ts';
import { PodLoad } from './PodLoad.tsx';
import { replacedText } from './PodTrace.tsx';
import type { PodNote } from '../travel/pod-notes.ts';
import type { PodSize } from './slots.ts';
import { StoppedSign } from './StoppedSign.tsx';

/** What a node's failure means for its pods: they are `dead` if it has no power, and otherwise only `unreachable`. */
export type Lost = 'dead' | 'unreachable' | false;

export interface PodButtonProps {
  readonly podKey: string;
  readonly size: PodSize;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** The free height under it, for its queue. */
  readonly below?: number;
  readonly lost: Lost;
  /** Whether it has been deleted and is only fading out. */
  readonly gone: boolean;
  /** Whether it is its node's tab stop. */
  readonly first: boolean;
  readonly mark: PodMark | undefined;
  readonly note: PodNote | undefined;
  readonly t: Translate;
}

/** A pod on its node. Its color is its workload's, and its shape shows its state. */
export const PodButton = memo(function PodButton(props: PodButtonProps) {
  const { podKey, size, x, y, width, height, lost, gone, first, mark, note, t } = props;
  const { world, selection, highlight } = useAppStore();
  const record = useDrawnRecord(podKey, note);
  const isAbsent = note?.transit === 'arriving' || note?.transit === 'away';
  const part = useGuideClass(podKey);
  const marked = useStore(selection, ({ selected: target }) =>
    target?.key === podKey ? 'is-selected' : target && record && isRelated(record, target.key) ? 'is-kin' : '',
  );
  const linked = useStore(highlight, ({ hovered }) => record !== undefined && isLinked(record, podKey, hovered));
  // Among many pods, none is animated, because each would need a compositor layer. This is decided once per pod.
  const [still] = useState(() => isCrowded(world));
  const color = useWorkloadStyle(record ? versionOf(record) : '');
  const hover = useHover(podKey);
  const tone = record && podStatusOf(record).tone;
  const ref = useMotion<HTMLButtonElement, PodState>(
    still || size === 'dot' || !tone ? 'static' : gone ? 'gone' : isAbsent ? 'absent' : lost ? 'bad' : tone,
    motionFor,
  );
  const load = usePodLoad(world, podKey, lost === 'dead');
  const isSigned = useIsGuarded(record);
  if (!record) return null;
  const view = podStatusOf(record);
  const notes = load ? `, ${describeLoad(load)}` : '';
  const hasBadges = !still && (size === 'large' || size === 'card');
  const place: CSSProperties = { width, height, marginLeft: x, marginTop: y };
  const className = classNames(
    `pod pod--${size} tone--${view.tone} nopan`,
    (still || size === 'dot') && 'pod--still',
    lost && `pod--${lost}`,
    lost === 'unreachable' && view.phase === 'Running' && 'pod--running',
    isTerminating(record) && 'pod--terminating',
    load && 'pod--busy',
    gone && 'pod--gone',
    note?.transit && `pod--${note.transit}`,
    view.tone === 'wait' && !isTerminating(record) && (view.phase === 'Running' || note?.isStarted) && 'pod--started',
    marked,
    linked && 'is-linked',
    part,
  );
  return (
    <span
      className={isSigned ? 'pod__place pod__place--signed' : 'pod__place'}
      style={place}
      {...(gone ? { inert: true, 'aria-hidden': true } : {})}
    >
      <button
        ref={ref}
        type="button"
        {...hover}
        className={className}
        style={color}
        tabIndex={first ? 0 : -1}
        aria-label={view.name}
        aria-description={describePod(view) + notes}
        title={`${view.name} · ${view.status}${notes}${mark ? ` · ${mark.text}` : ''}${staleReadyLine(record, world, t)}${isStaticPod(record) ? `\n${t('pod.staticHelp')}` : ''}`}
        {...targetAttribute({ kind: 'object', key: podKey })}
      >
        <PodFace {...props} record={record} lost={lost !== false} load={load} />
        {load && <PodLoad {...props} load={load} />}
        {hasBadges && <NewBadge {...props} record={record} isReplacement={note?.isNew === true} isBusy={!!load} />}
        {hasBadges && isTerminating(record) && note?.replacement && (
          <span className="tag pod__replaced" data-text={replacedText(note.replacement, props)} />
        )}
      </button>
      {isSigned && <StoppedSign podKey={podKey} />}
    </span>
  );
});

/** A tooltip's line for a NotReady node's pod that kubectl still lists as 1/1. A challenge gets no such hint. */
function staleReadyLine(record: ObjectRecord, world: World, t: Translate): string {
  if (!looksReady(record, world)) return '';
  return `\n${t('pod.staleReady', { ready: `${record.pod!.ready}/${record.pod!.total}` })}`;
}

function useDrawnRecord(podKey: string, note: PodNote | undefined): ObjectRecord | undefined {
  const { world } = useAppStore();
  const stored = useStore(useMemo(() => lasting(world.cell('objects', podKey)), [world, podKey]));
  return stored && note?.transit === 'doomed' ? undeleted(stored) : stored;
}

/** The class of a pod that the guide's step names or visits, or that fades because the step is about something else. */
function useGuideClass(podKey: string): string {
  const { storyPlayer, highlight } = useAppStore();
  const named = useStore(
    highlight,
    ({ shown, step }) => step?.includes(podKey) || shown.some((name) => refersTo(name, podKey)),
  );
  const involved = useContext(InvolvedContext).includes(podKey);
  return useStore(storyPlayer.state, ({ scene }) => {
    if (scene?.atPod === podKey) return 'pod--visited';
    if (named) return 'is-named';
    return scene && !involved && !scene.subjects.includes(podKey) ? 'is-faded' : '';
  });
}

/** Whether the pointer is on the pod, or on an object that it belongs to. */
const isLinked = (record: ObjectRecord, podKey: string, hovered: string | null): boolean =>
  hovered !== null && (hovered.startsWith('pods/') ? hovered === podKey : isRelated(record, hovered));

type PodState = Tone | 'static' | 'absent' | 'gone';

function motionFor(state: PodState, before: PodState | undefined): Motion | undefined {
  if (state === 'static' || before === 'static') return undefined;
  if (state === 'gone' || state === 'absent') return state === 'gone' ? 'leave' : undefined;
  if (before === 'absent') return 'land';
  if (before === undefined) return state === 'wait' ? 'enter' : undefined;
  return state === 'bad' ? 'fail' : state === 'ok' ? 'settle' : undefined;
}

/** A pod as its node knows it until the deletion arrives. */
function undeleted(record: ObjectRecord): ObjectRecord {
  const { object, pod } = record;
  const { deletionTimestamp, ...metadata } = object.metadata;
  if (deletionTimestamp === undefined || !pod) return record;
  return { ...record, object: { ...object, metadata }, pod: { ...pod, status: String(object['status']?.phase) } };
}

/** Keeps the last record after it is deleted, so that the pod can fade out. */
function lasting<T>(cell: Cell<T | undefined>): Cell<T | undefined> {
  let last: T | undefined;
  const getState = (): T | undefined => (last = cell.getState() ?? last);
  return { ...cell, getState, getInitialState: getState };
}

/** Whether NetworkPolicies are enforced on the pod's node. */
function useIsGuarded(pod: ObjectRecord | undefined): boolean {
  const { world, topology } = useAppStore();
  const plugin = world.cell('actors', `${pod && nodeNameOf(pod)}/cni`);
  return useStore(
    plugin,
    (cni) => enforcesPolicies(topology.getState()) || inspectionOf(cni, 'cni')?.policies !== undefined,
  );
}
