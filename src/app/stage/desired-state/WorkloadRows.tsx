import { memo, useContext, type ReactNode } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { AttachmentRow } from '../attachments/AttachmentRow.tsx';
import type { AttachmentLine } from '../attachments/useAttachments.ts';
import { classNames } from '../class-names.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { useInteractions } from '../interactions/interactions-context.ts';
import { targetAttribute } from '../interactions/targets.ts';
import { useHover } from '../useHover.ts';
import { NamesContext } from '../useNames.ts';
import { ImageField, imageText } from './ImageField.tsx';
import { ScaleButtons } from './ScaleButtons.tsx';
import { Slots } from './Slots.tsx';
import type { PodSet, Workload } from './workloads.ts';

interface WorkloadRowsProps {
  readonly workload: Workload;
  /** Whether its ReplicaSets and image get lines of their own. */
  readonly expanded: boolean;
  /** Whether it shows only its name and its count. */
  readonly isBrief?: boolean;
  readonly attachments?: readonly AttachmentLine[] | undefined;
  readonly narrow: boolean;
  /** The room for its name, in pixels. */
  readonly nameWidth: number;
  /** Whether there is room for the scale buttons. */
  readonly controls: boolean;
}

const SCALABLE = new Set(['Deployment', 'StatefulSet', 'ReplicaSet']);
/** The kinds whose controllers roll out a new image. */
const UPDATABLE = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

/** A workload with its pod slots and its controls. */
export const WorkloadRows = memo(
  function WorkloadRows({
    workload,
    expanded,
    isBrief = false,
    attachments,
    narrow,
    nameWidth,
    controls,
  }: WorkloadRowsProps) {
    const { labelOf } = useContext(NamesContext);
    const { t } = useTexts('mechanism');
    const { readOnly } = useInteractions();
    const { key, kind, name, namespace, desired, ready, sets, autoscaler, container } = workload;
    const open = expanded && !isBrief && kind !== 'Pod';
    const current = sets.findLast(({ image }) => image === container.image);
    const description = t(kind === 'Job' ? 'completed' : 'ready', { ready, desired });
    const scalable = SCALABLE.has(kind) && controls && !isBrief && !readOnly;
    return (
      <div
        className={classNames('workload', isBrief && 'workload--brief')}
        role="group"
        aria-label={`${kind} ${name}`}
        aria-description={description}
        tabIndex={0}
        {...targetAttribute({ kind: 'object', key })}
      >
        <Line subject={key}>
          {!narrow && <span className="workload__kind">{kind}</span>}
          <b className="workload__name" title={`${kind} ${namespace}/${name}`}>
            {labelOf(name, nameWidth)}
          </b>
          {namespace !== 'default' && !(narrow && name.startsWith(namespace)) && (
            <span className="workload__namespace">{namespace}</span>
          )}
          <span className="workload__gap" />
          {!open &&
            sets.map((set) => (
              <SetGroup key={set.key} set={set} owner={workload}>
                <Slots set={set} most={narrow || sets.length > 1 ? 4 : 6} />
              </SetGroup>
            ))}
          {!open && !(narrow && scalable) && <Count ready={ready} desired={desired} />}
          {open && scalable && !narrow && <span className="workload__kind">replicas</span>}
          {scalable && <ScaleButtons workload={workload} showsCount={open || narrow} />}
        </Line>
        {open &&
          sets.map((set) => (
            <SetGroup key={set.key} set={set} owner={workload}>
              <Line subject={set.key} child>
                {kind === 'Deployment' && !narrow && <span className="workload__kind">ReplicaSet</span>}
                {set === current && UPDATABLE.has(kind) && !readOnly && !narrow ? (
                  <ImageField workload={workload} />
                ) : (
                  <span className="workload__image mono" title={set.image}>
                    {imageText(set.image)}
                  </span>
                )}
                <span className="workload__gap" />
                <Slots set={set} most={narrow ? 4 : 6} />
                <Count ready={set.ready} desired={set.desired} />
              </Line>
            </SetGroup>
          ))}
        {autoscaler && !isBrief && <AutoscalerRow autoscaler={autoscaler} narrow={narrow} />}
        {!isBrief && attachments?.map((line) => <AttachmentRow key={line.key} line={line} narrow={narrow} />)}
      </div>
    );
  },
  (a, b) => JSON.stringify(a) === JSON.stringify(b),
);

function AutoscalerRow({
  autoscaler,
  narrow,
}: {
  readonly autoscaler: NonNullable<Workload['autoscaler']>;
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
  readonly owner: Workload;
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
