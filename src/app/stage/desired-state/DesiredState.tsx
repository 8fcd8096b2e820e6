import { memo, useContext, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { refersTo, useAppStore } from '../../state/index.ts';
import { AttachmentsContext, type Attachments } from '../attachments/useAttachments.ts';
import { classNames } from '../../ui/class-names.ts';
import { useDetailedKey } from '../components/useActor.ts';
import { LayersContext } from '../layers/layers.ts';
import type { Size } from '../../kit/look/geometry.ts';
import { MoreWorkloads } from '../MoreWorkloads.tsx';
import { textWidth } from '../../kit/look/text-width.ts';
import { arrange, plainLines, type Arrangement } from './arrange.ts';
import { useOutOfSight } from './useOutOfSight.ts';
import { useWorkloads } from './useWorkloads.ts';
import { SLOTS_ONLY, WorkloadRows } from './WorkloadRows.tsx';
import { contains, type ListedWorkload } from './workloads.ts';
import './desired-state.css';

/** The height of a line, and of one that workloads share, in pixels. */
const [LINE, DENSE_LINE] = [24, 16];
const NARROW_WIDTH = 240;
const MAX_WORKLOADS = 30;
/** From this many, workloads that don't all fit share lines. A selected one still gets a line with its controls. */
const MANY_WORKLOADS = 7;

/** The lines under each workload. */
interface Outline extends Arrangement {
  readonly attached: Attachments['lines'];
  readonly selected: string | undefined;
}

/** The outline as it was when the pointer arrived, so that no button moves under it. The texts are current. */
function heldOutline(held: Outline | undefined, latest: Outline): Outline {
  if (!held || held.selected !== latest.selected) return latest;
  const attached = Object.entries(latest.attached).map(([owner, lines = []]) => {
    const before = held.attached[owner] ?? [];
    return [owner, lines.filter(({ key }) => before.some((line) => line.key === key))] as const;
  });
  return { ...held, attached: Object.fromEntries(attached) };
}

/** What a workload's height depends on. */
const shapeOf = ({ key, sets, autoscaler }: ListedWorkload, { details, attached }: Outline): string =>
  [key, details.get(key), sets.length, autoscaler?.key, attached[key]?.length].join();

interface DesiredStateProps extends Size {
  /** Whether it's beside its card's name, which leaves little room for the count of hidden workloads. */
  readonly isBeside?: boolean;
  /** The height that it may take from its card's role and padding, if that brings every workload into sight. */
  readonly spareHeight?: number;
}

/** The user's workloads as etcd stores them, oldest first, with one slot for each desired pod. */
export const DesiredState = memo(function DesiredState(props: DesiredStateProps) {
  const { width, height, isBeside = false, spareHeight = 0 } = props;
  const { t } = useTexts('mechanism');
  const { world, highlight } = useAppStore();
  const shown = useStore(highlight, (state) => state.shown);
  const selected = useDetailedKey();
  const [all, layers, { lines: current }] = [useWorkloads(), useContext(LayersContext), useContext(AttachmentsContext)];
  const lines = Math.max(1, Math.floor(height / LINE));
  const attachments = ({ key }: ListedWorkload) => current[key] ?? [];
  const isSelected = (one: ListedWorkload): boolean =>
    contains(one, selected) || attachments(one).some(({ key }) => key === selected);
  const isNamed = (one: ListedWorkload): boolean =>
    [one, one.autoscaler, ...one.sets].some((part) => part && shown.some((name) => refersTo(name, part.key)));
  const latest = { ...arrange(all, lines, { layers, isSelected, isNamed, attachments }), attached: current, selected };
  const [held, hold] = useState<Outline>();
  const outline = heldOutline(held, latest);
  const { details, subject, attached } = outline;
  const wanted = plainLines(all, ({ key }) => attached[key]?.length ?? 0);
  const isTall = wanted > lines && wanted * LINE <= height + spareHeight;
  const workloads = all.filter(({ key }, index) => index < MAX_WORKLOADS || key === subject);
  const narrow = width < NARROW_WIDTH;
  const isDense = !narrow && all.length >= MANY_WORKLOADS && all.length > lines;
  const isBrief = (one: ListedWorkload): boolean => isDense && !isSelected(one) && !isNamed(one);
  const shape = workloads.map((one) => [shapeOf(one, outline), isBrief(one)]);
  const subjectAt = workloads.findIndex(({ key }) => key === subject);
  const { ref, count, measure } = useOutOfSight(`${width} ${height} ${isTall} ${shape.join()}`, subjectAt);
  const hidden = count + all.length - workloads.length;
  if (all.length === 0)
    return <p className="component__well">{t(world.filter.namespace ? 'noneInNamespace' : 'noWorkloads')}</p>;
  const nameWidth = Math.min(Math.max(50, width - 174), Math.max(...workloads.map(({ label }) => textWidth(label))));
  return (
    <>
      <div
        ref={ref}
        onScroll={measure}
        onPointerOver={({ target }) =>
          hold((target as Element).closest('.workload__controls') ? (held ?? latest) : undefined)
        }
        onPointerLeave={() => hold(undefined)}
        className={classNames(
          'desired-state nowheel nopan nopan-by-finger',
          narrow && 'desired-state--narrow',
          width < SLOTS_ONLY && 'desired-state--slots',
          isDense && 'desired-state--dense',
          isTall && 'desired-state--tall',
          wanted === lines - 1 && 'desired-state--centered',
        )}
        // No line is cut in half.
        style={{ height: workloads.every(isBrief) ? height - (height % DENSE_LINE) : (isTall ? wanted : lines) * LINE }}
      >
        {workloads.map((workload) => (
          <WorkloadRows
            key={workload.key}
            workload={workload}
            detail={details.get(workload.key)}
            isBrief={isBrief(workload)}
            namesKind={workload.kind !== 'Deployment' || isNamed(workload) || details.get(workload.key) === 'sets'}
            attachments={attached[workload.key]}
            narrow={narrow}
            width={width}
            nameWidth={nameWidth}
          />
        ))}
      </div>
      {hidden > 0 && <MoreWorkloads count={hidden} isBrief={isBeside || width < 150} />}
    </>
  );
});
