import { memo, useContext, type ReactNode } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { AttachmentRow } from '../attachments/AttachmentRow.tsx';
import type { AttachmentLine } from '../attachments/useAttachments.ts';
import { classNames } from '../../ui/class-names.ts';
import { useIsHandheld } from '../../ui/useBreakpoint.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { useInteractions } from '../interactions/interactions-context.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { LayersContext } from '../layers/layers.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import { NamesContext } from '../useNames.ts';
import { colorFor, workloadStyle } from '../../kit/look/workload-colors.ts';
import { useAppStore, useMayChange } from '../../state/index.ts';
import type { Detail } from './arrange.ts';
import { ImageField, imageText } from './ImageField.tsx';
import { ScaleButtons, useIsScalable } from './ScaleButtons.tsx';
import { slotCountOf, Slots } from './Slots.tsx';
import type { PodSet, ListedWorkload } from './workloads.ts';

interface WorkloadRowsProps {
  readonly workload: ListedWorkload;
  readonly detail: Detail;
  /** Whether its kind is shown, if there is room. */
  readonly namesKind: boolean;
  /** Whether it shows only its name and its count. */
  readonly isBrief?: boolean;
  readonly attachments?: readonly AttachmentLine[] | undefined;
  readonly narrow: boolean;
  /** The room for its name, in pixels. */
  readonly nameWidth: number;
  /** The width of the card, in pixels. */
  readonly width: number;
}

/** The kinds whose controllers roll out a new image. */
const UPDATABLE = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

/** The width that a line's padding, gaps and scale buttons take, and the least that its slots need, in pixels. */
const [BESIDE_SLOTS, LEAST_SLOTS] = [124, 56];

/** A narrower card has only the slots, which have their workload's color. */
export const SLOTS_ONLY = 100;

/** Whether a workload's namespace and kind fit on its line, and the width that is left for its slots. */
function divideLine({ workload, detail, namesKind, narrow, width, nameWidth }: WorkloadRowsProps, scalable: boolean) {
  let room = width - BESIDE_SLOTS - nameWidth + (scalable ? 0 : 60) + (narrow ? 8 : 0);
  if (width < SLOTS_ONLY) return { room: width - 14, hasNamespace: false, hasKind: false };
  // A count of more than two digits widens the scale buttons.
  if (scalable) room -= 10 * Math.max(0, String(workload.desired).length - 2);
  const takes = (text: string): boolean => {
    const rest = room - textWidth(text, { bold: false }) - 10;
    if (rest < (detail === 'sets' ? -10 : LEAST_SLOTS)) return false;
    room = rest;
    return true;
  };
  const hasNamespace =
    workload.namespace !== 'default' && workload.label === workload.name && takes(workload.namespace);
  const hasKind = namesKind && takes(workload.kind);
  return { room, hasNamespace, hasKind };
}

/** A workload with its pod slots and its controls, which are in the same place whatever else is shown. */
export const WorkloadRows = memo(
  function WorkloadRows(props: WorkloadRowsProps) {
    const { workload, isBrief = false, attachments, narrow, width, nameWidth } = props;
    const { labelOf } = useContext(NamesContext);
    const { t } = useTexts('mechanism');
    const { readOnly } = useInteractions();
    const { key, kind, name, label, namespace, desired, ready, autoscaler } = workload;
    const detail = isBrief ? undefined : props.detail;
    // etcd has a Deployment's new count before its controller has scaled the ReplicaSet.
    const sets = workload.sets.map((set, _, all) =>
      all.length === 1 && detail !== 'sets' ? { ...set, desired } : set,
    );
    // A finger needs larger buttons, which are in the inspector.
    const isHandheld = useIsHandheld();
    const scalable = useIsScalable(workload) && !isBrief && !readOnly && !isHandheld;
    const { room, hasNamespace, hasKind } = divideLine(props, scalable);
    const pitch = (room - 5 * (sets.length - 1)) / sets.reduce((sum, set) => sum + slotCountOf(set), 0);
    return (
      <div
        className={classNames('workload', isBrief && 'workload--brief')}
        role="group"
        aria-label={`${kind} ${label}`}
        aria-description={t(kind === 'Job' ? 'completed' : 'ready', { ready, desired })}
        tabIndex={0}
        {...targetAttribute({ kind: 'object', key })}
      >
        <Line subject={key}>
          <b
            className="workload__name workload__name--own"
            style={isBrief ? undefined : { minWidth: nameWidth + 3 }}
            title={`${kind} ${namespace}/${name}`}
          >
            {labelOf(label, nameWidth)}
          </b>
          {detail !== 'sets' &&
            sets.map((set, at) => (
              <SetGroup key={set.key} set={workload.sets[at]!} owner={workload}>
                <Slots set={set} pitch={pitch} />
              </SetGroup>
            ))}
          {hasKind && <span className="workload__kind">{kind}</span>}
          {hasNamespace && <span className="tag workload__namespace">{namespace}</span>}
          {scalable ? <ScaleButtons workload={workload} /> : <Count ready={ready} desired={desired} />}
        </Line>
        {detail === 'images' && (
          <div className="workload__line workload__line--child">
            {sets.slice(-2).map((set) => (
              <SetImage key={set.key} set={set} workload={workload} />
            ))}
          </div>
        )}
        {detail === 'sets' && sets.map((set) => <SetRow key={set.key} set={set} workload={workload} width={width} />)}
        {autoscaler && !isBrief && <AutoscalerRow autoscaler={autoscaler} narrow={narrow} />}
        {!isBrief && attachments?.map((line) => <AttachmentRow key={line.key} line={line} narrow={narrow} />)}
      </div>
    );
  },
  (a, b) => JSON.stringify(a) === JSON.stringify(b),
);

interface SetProps {
  readonly set: PodSet;
  readonly workload: ListedWorkload;
}

/** A set's image, which can be changed if it's the workload's current one. Among several, each has its pods' color. */
function SetImage({ set, workload }: SetProps) {
  const { readOnly } = useInteractions();
  const version = set.pods[0]?.version ?? `${workload.namespace}/ReplicaSet/${set.name}`;
  const { world, largeCluster } = useAppStore();
  const { sets, container, kind } = workload;
  const isEditable = useMayChange(workload.key) && UPDATABLE.has(kind) && !readOnly;
  const isCurrent = set.key === sets.findLast(({ image }) => image === container.image)?.key;
  const swatch = sets.length > 1 && <i className="swatch" style={workloadStyle(colorFor(world, version))} />;
  return (
    <>
      {/* A large cluster's pods are colored by status, and not by version. */}
      {swatch && largeCluster.exists ? isCurrent && '→' : swatch}
      {isCurrent && isEditable ? (
        <ImageField workload={workload} />
      ) : (
        <span className="workload__image" title={set.image}>
          {imageText(set.image)}
        </span>
      )}
    </>
  );
}

function SetRow({ set, workload, width }: SetProps & { readonly width: number }) {
  // A narrow line has room for its kind or for its image, which can be changed there.
  const isWide = width >= 256;
  const hasKind = useContext(LayersContext).replicaSets ?? isWide;
  return (
    <SetGroup set={set} owner={workload}>
      <Line subject={set.key} child>
        {hasKind && <span className="workload__kind">ReplicaSet</span>}
        {(isWide || !hasKind) && <SetImage set={set} workload={workload} />}
        <Slots set={set} pitch={(width - (isWide ? 212 : 134)) / slotCountOf(set)} />
        <Count ready={set.ready} desired={set.desired} />
      </Line>
    </SetGroup>
  );
}

function AutoscalerRow({
  autoscaler,
  narrow,
}: {
  readonly autoscaler: NonNullable<ListedWorkload['autoscaler']>;
  readonly narrow: boolean;
}) {
  const { t } = useTexts('mechanism');
  return (
    <div
      role="group"
      aria-label={`HorizontalPodAutoscaler ${autoscaler.name}`}
      {...targetAttribute({ kind: 'object', key: autoscaler.key })}
    >
      <Line subject={autoscaler.key} child>
        <span className="workload__kind">HPA</span>
        {!narrow && <span>{t('autoscalerRange', { range: autoscaler.range })}</span>}
        <span className="workload__gap" />
        <b className="workload__name" title={t('autoscalerTargets')}>
          {autoscaler.targets}
        </b>
      </Line>
    </div>
  );
}

/** A Deployment's ReplicaSet is a group of its own. Any other set is the workload itself. */
function SetGroup({
  set,
  owner,
  children,
}: {
  readonly set: PodSet;
  readonly owner: ListedWorkload;
  readonly children: ReactNode;
}) {
  const { t } = useTexts('mechanism');
  if (set.key === owner.key) return children;
  return (
    <div
      role="group"
      aria-label={`ReplicaSet ${set.name}`}
      aria-description={t('ready', { ready: set.ready, desired: set.desired })}
      {...targetAttribute({ kind: 'object', key: set.key })}
    >
      {children}
    </div>
  );
}

function Line({
  subject,
  child,
  children,
}: {
  readonly subject: string;
  readonly child?: boolean;
  readonly children: ReactNode;
}) {
  const selected = useSelected(subject);
  const highlighted = useIsHighlighted(subject);
  return (
    <div
      className={classNames(
        'workload__line',
        child && 'workload__line--child',
        selected && 'is-selected',
        highlighted && 'is-highlighted',
      )}
      {...useHover(subject)}
    >
      {children}
    </div>
  );
}

function Count({ ready, desired }: { readonly ready: number; readonly desired: number }) {
  return (
    <b className={classNames('workload__count', ready !== desired && 'workload__count--differs')}>
      {ready}/{desired}
    </b>
  );
}
