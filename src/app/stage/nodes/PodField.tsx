import { memo, useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { listedPods, useAppStore, useConcealed } from '../../state/index.ts';
import { AttachmentsContext } from '../attachments/useAttachments.ts';
import { MorePods, useVisibleSlots } from './MorePods.tsx';
import { PodButton, type Lost } from './PodButton.tsx';
import type { LineExit } from './pod-line.ts';
import { PodTrace } from './PodTrace.tsx';
import { placeAt } from './slots.ts';
import { useGrid } from './useGrid.ts';
import { usePodSlots } from './usePodSlots.ts';
import { SharedGridContext, useSharedField } from './shared-grid.ts';
import { PodNotesContext, type PodNotes } from '../travel/pod-notes.ts';
import { useReportedPlaces } from '../object-layers/useObjectLayer.ts';
import { EndpointWires } from '../traffic/EndpointWires.tsx';

export interface PodFieldProps {
  /** The node's name, or '' for pods without a node. */
  readonly node: string;
  readonly width: number;
  readonly height: number;
  readonly lost: Lost;
  /** Where the lines of endpoints leave the node. */
  readonly exit?: LineExit;
}

/** The pods of a node. Each has the slot that the cluster's history gave it. */
export const PodField = memo(function PodField({ node, width, height, lost, exit }: PodFieldProps) {
  const { t } = useTexts('stage');
  const { world } = useAppStore();
  const [all, isConcealed] = [useStore(world.podsByNode.cell(node)), useConcealed()];
  const keys = useMemo(() => listedPods(all, { isConcealed, filter: world.filter }), [all, isConcealed, world]);
  const notes = useContext(PodNotesContext);
  const traces = useTraces(node, keys, notes);
  const drawn = useMemo(() => (traces.length > 0 ? [...keys, ...traces] : keys), [keys, traces]);
  const { slots: allSlots, leaving, places } = usePodSlots(node, drawn);
  const { grid, ref } = useGrid(places, useSharedField(node, places, { width, height }));
  const { marks } = useContext(AttachmentsContext);
  const slots = useVisibleSlots(allSlots, grid);
  useReportedPlaces(node, grid, slots);
  const hidden = keys.filter((key) => !slots.has(key)).length;
  const shown = [...drawn, ...leaving].filter((key) => slots.has(key));
  const hasRoom = useContext(SharedGridContext)?.isOneRow === true && grid.size !== 'dot';
  return (
    <div ref={ref} className="pod-field" style={{ width, height }}>
      {shown.map((key) => {
        const slot = slots.get(key)!;
        const { x, y } = placeAt(grid, slot);
        const place = { podKey: key, size: grid.size, x, y, width: grid.width, height: grid.height };
        if (traces.includes(key)) return <PodTrace key={key} {...place} note={notes[key]} t={t} />;
        return (
          <PodButton
            key={key}
            {...place}
            note={notes[key]}
            below={hasRoom ? height - y - grid.height : 0}
            lost={lost}
            gone={leaving.includes(key)}
            first={key === shown[0]}
            mark={marks[key]}
            t={t}
          />
        );
      })}
      {shown.length + hidden === 0 && node !== '' && !isConcealed && (
        <span
          className="pod-field__empty"
          data-text={t(all.length > 0 ? 'hiddenPods' : 'noPods', { count: all.length })}
        />
      )}
      {hidden > 0 && <MorePods node={node} count={hidden} />}
      {exit && <EndpointWires node={node} slots={slots} grid={grid} exit={exit} />}
    </div>
  );
});

/** The keys of the deleted pods that leave a trace on a node. They get only the slots that its pods don't need. */
function useTraces(node: string, pods: readonly string[], notes: PodNotes): readonly string[] {
  const { world } = useAppStore();
  const { rows = 0, columns = 0 } = useContext(SharedGridContext)?.grid ?? {};
  const keys = Object.keys(notes)
    .filter((key) => notes[key]!.lostOn === node && !world.object(key) && world.filter.shows(key))
    .slice(0, Math.max(0, rows * columns - pods.length))
    .join();
  return useMemo(() => (keys === '' ? [] : keys.split(',')), [keys]);
}
