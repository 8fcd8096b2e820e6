import { memo, useCallback, useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { listedPods, useConcealed } from '../../state/index.ts';
import { AttachmentsContext } from '../attachments/useAttachments.ts';
import { EndpointStubs } from '../traffic/EndpointStubs.tsx';
import { MorePods, useVisibleSlots } from './MorePods.tsx';
import { PodButton, type Lost } from './PodButton.tsx';
import { podLine, type LineExit } from './pod-line.ts';
import { placeAt, type Occupancy } from './slots.ts';
import { useGrid } from './useGrid.ts';
import { usePodSlots } from './usePodSlots.ts';
import { useSharedField } from './shared-grid.ts';
import { useReportedPlaces } from '../subjects/useSubject.ts';

export interface PodFieldProps {
  /** The node's name, or '' for pods without a node. */
  readonly node: string;
  readonly width: number;
  readonly height: number;
  readonly lost: Lost;
  /** Where the lines of endpoints leave the node. */
  readonly exit?: LineExit;
}

/** The pods of a node. Each keeps its slot for its lifetime. */
export const PodField = memo(function PodField({ node, width, height, lost, exit }: PodFieldProps) {
  const { t } = useTexts('stage');
  const { world } = useAppStore();
  const [all, isConcealed] = [useStore(world.podsByNode.cell(node)), useConcealed()];
  const keys = useMemo(() => listedPods(all, isConcealed), [all, isConcealed]);
  const occupancy = usePodSlots(keys, node === '');
  const places = placesOf(occupancy);
  const { grid, ref } = useGrid(places, useSharedField(node, places, { width, height }));
  const { marks } = useContext(AttachmentsContext);
  const slots = useVisibleSlots(occupancy.slots, grid);
  useReportedPlaces(node, grid, slots);
  const hidden = keys.filter((key) => !slots.has(key)).length;
  const lineOf = useCallback(
    (pod: string, service: number) =>
      exit && slots.has(pod)
        ? podLine({ grid, taken: [...slots.values()], height }, slots.get(pod)!, exit, service)
        : undefined,
    [grid, slots, height, exit],
  );
  const shown = [...occupancy.keys, ...occupancy.leaving.keys()].filter((key) => slots.has(key));
  const lastInColumn = new Map([...slots.values()].sort((a, b) => a - b).map((slot) => [slot % grid.columns, slot]));
  return (
    <div ref={ref} className="pod-field" style={{ width, height }}>
      {shown.map((key) => {
        const slot = slots.get(key)!;
        const { x, y } = placeAt(grid, slot);
        const hasRoom = lastInColumn.get(slot % grid.columns) === slot && grid.size !== 'dot';
        return (
          <PodButton
            key={key}
            podKey={key}
            size={grid.size}
            x={x}
            y={y}
            width={grid.width}
            height={grid.height}
            lineX={hasRoom ? (lineOf(key, 0)?.[0]?.x ?? x) - x : 0}
            below={hasRoom ? height - y - grid.height : 0}
            lost={lost}
            gone={occupancy.leaving.has(key)}
            first={key === shown[0]}
            mark={marks[key]}
            t={t}
          />
        );
      })}
      {shown.length + hidden === 0 && node !== '' && !isConcealed && (
        <span className="pod-field__empty" data-text={t('noPods')} />
      )}
      {hidden > 0 && <MorePods node={node} count={hidden} />}
      {exit && <EndpointStubs node={node} lineOf={lineOf} lost={lost === 'dead'} />}
    </div>
  );
});

/** One more than the highest slot in use. */
const placesOf = ({ slots }: Occupancy): number => Math.max(0, ...slots.values()) + 1;
