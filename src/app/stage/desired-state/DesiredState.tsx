import { memo, useContext } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { refersTo } from '../../state/index.ts';
import { AttachmentsContext } from '../attachments/useAttachments.ts';
import { classNames } from '../class-names.ts';
import type { Size } from '../layout/layout.ts';
import { MoreWorkloads } from '../MoreWorkloads.tsx';
import { useOutOfSight } from './useOutOfSight.ts';
import { useWorkloads } from './useWorkloads.ts';
import { WorkloadRows } from './WorkloadRows.tsx';
import { arrange, contains, type Workload } from './workloads.ts';
import './desired-state.css';

/** The height of a line, and the smallest height that a list of a few lines is squeezed to, in pixels. */
const LINE = 23;
const NARROW_LINE = 19;
const DENSE_LINE = 16;
const NARROW_WIDTH = 240;
/** A narrower list counts the hidden workloads without a word. */
const WORDY_WIDTH = 420;
const MAX_WORKLOADS = 30;
/** From this many, workloads that don't all fit share lines. A selected one still gets a line with its controls. */
const MANY_WORKLOADS = 7;

/** The user's workloads as etcd stores them, with one slot for each desired pod. */
export const DesiredState = memo(function DesiredState({ width, height }: Size) {
  const { t } = useTexts('mechanism');
  const shown = useStore(useAppStore().highlight, (state) => state.shown);
  const workloads = useWorkloads();
  const isNamed = (key = ''): boolean => shown.some((name) => refersTo(name, key));
  const selected = useStore(useAppStore().selection, (state) => state.selected?.key);
  const narrow = width < NARROW_WIDTH;
  const lines = Math.floor(height / (narrow ? NARROW_LINE : LINE));
  const attached = useContext(AttachmentsContext).lines;
  const isFocused = (workload: Workload): boolean =>
    contains(workload, selected) ||
    (attached[workload.key] ?? []).some(({ key }) => key === selected) ||
    isNamed(workload.key) ||
    isNamed(workload.autoscaler?.key) ||
    workload.sets.some(({ key }) => isNamed(key));
  const rows = arrange(workloads, lines, isFocused, ({ key }) => attached[key] ?? []);
  const isDense = !narrow && rows.length >= MANY_WORKLOADS && rows.length > lines;
  const shape = rows.map(({ workload: one, expanded }) => [
    one.key,
    expanded && one.sets.length,
    isFocused(one),
    one.autoscaler?.key,
    attached[one.key]?.length,
  ]);
  const { ref, count, measure } = useOutOfSight(`${width} ${height} ${shape.join()}`, rows[0]?.workload.key);
  const hidden = count + Math.max(0, rows.length - MAX_WORKLOADS);
  if (rows.length === 0) return <p className="desired-state__note">{t('noWorkloads')}</p>;
  return (
    <div className="desired-state__frame">
      <div
        ref={ref}
        onScroll={measure}
        className={classNames(
          'desired-state nowheel nopan nopan-by-finger',
          narrow && 'desired-state--narrow',
          isDense && 'desired-state--dense',
        )}
        // No line is cut in half.
        style={isDense && !workloads.some(isFocused) ? { maxHeight: height - (height % DENSE_LINE) } : undefined}
      >
        {rows.slice(0, MAX_WORKLOADS).map(({ workload, expanded }, index) => (
          <WorkloadRows
            key={workload.key}
            workload={workload}
            expanded={expanded}
            isBrief={isDense && !isFocused(workload)}
            attachments={attached[workload.key]}
            narrow={narrow}
            nameWidth={Math.max(50, width - (narrow ? 100 : 180))}
            // On a phone, only one line has room for buttons that a finger can hit. A second line can need that room.
            controls={!narrow || (index === 0 && (lines > 1 || !(attached[workload.key] ?? workload.autoscaler)))}
          />
        ))}
      </div>
      {hidden > 0 && <MoreWorkloads count={hidden} isBrief={width < WORDY_WIDTH} />}
    </div>
  );
});
