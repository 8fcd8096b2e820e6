import type { Node, NodeProps } from '@xyflow/react';
import { memo, type PointerEvent } from 'react';
import { useStore } from 'zustand';
import { podCodes } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, viewUsEvery } from '../../state/index.ts';
import { useInteractions } from '../interactions/interactions-context.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import type { Ground } from './scene.ts';
import type { LargeClusterView, LargeClusterViewStore } from './view.ts';

export type NodeCellType = Node<
  {
    readonly name: string;
    readonly ground: Ground;
    readonly view: LargeClusterViewStore;
    readonly onGrab: (event: PointerEvent<HTMLElement>) => void;
  },
  'fleet-cell'
>;

/** With more nearby pods than this, only those that are hovered, selected or next to the focus get DOM elements. */
const MOST_BUTTONS = 420;

/**
 * The DOM counterpart of a node on the canvas, for the pointer, keyboard and screen readers. It exists only for nodes
 * and pods that are hovered, selected, nearby or next to the focus.
 */
export const NodeCell = memo(function NodeCell({ data: { name, ground, view, onGrab } }: NodeProps<NodeCellType>) {
  const own = useAppStore();
  const zoom = useStore(view, (state) => state.zoom);
  const shown = useStore(view, (state) => shownPlaces(ground, name, state));
  useStore(own.largeCluster.changes);
  const selected = useStore(own.selection, (state) => state.selected?.key);
  const index = ground.largeCluster.indexOf(name);
  const pods = ground
    .podsOn(name)
    .filter(
      ({ slot, place }, order) =>
        shown === 'all' ||
        shown.split(' ').includes(String(place)) ||
        (order === 0 && shown !== '') ||
        ground.largeCluster.podKey(slot) === selected,
    );
  if (index === undefined) return null;
  return (
    <div className="fleet-cell" onPointerDown={onGrab}>
      <Description ground={ground} index={index} />
      {pods.map(({ slot, place }, order) => (
        <PodSpot
          key={slot}
          ground={ground}
          slot={slot}
          place={place}
          zoom={zoom}
          first={order === 0}
          selected={selected}
        />
      ))}
    </div>
  );
});

interface PodSpotProps {
  readonly ground: Ground;
  readonly slot: number;
  readonly place: number;
  readonly zoom: number;
  readonly first: boolean;
  readonly selected: string | undefined;
}

function PodSpot({ ground, slot, place, zoom, first, selected }: PodSpotProps) {
  const { takePart } = useInteractions();
  const key = ground.largeCluster.podKey(slot);
  const { x, y, width, height } = ground.placeRect(place, zoom);
  const isSelected = key === selected;
  return (
    <button
      type="button"
      className={`fleet-pod ${isSelected ? 'nopan' : ''}`}
      style={{ left: x, top: y, width, height }}
      tabIndex={first ? 0 : -1}
      aria-label={key.slice(key.lastIndexOf('/') + 1)}
      aria-description={codeNames[ground.largeCluster.codeOf(slot)]}
      data-slot={slot}
      // Only a selected pod can be dragged. Any other counts as a part of its node.
      onPointerDown={(event) => {
        if (!isSelected || event.button !== 0) return;
        event.stopPropagation();
        takePart(event, { kind: 'object', key }, event.currentTarget);
      }}
      {...targetAttribute({ kind: 'object', key })}
    />
  );
}

/** The status text for each pod code, in the terms of `kubectl get pods`. */
const codeNames: Readonly<Record<number, string>> = {
  [podCodes.pending]: 'Pending',
  [podCodes.creating]: 'Pending, ContainerCreating',
  [podCodes.notReady]: 'Running, not ready',
  [podCodes.ready]: 'Running',
  [podCodes.failing]: 'Running, failing',
  [podCodes.succeeded]: 'Succeeded',
  [podCodes.terminating]: 'Terminating',
  [podCodes.failed]: 'Failed',
};

/** The positions of the pods that get DOM elements, joined into a string so that equal lists compare equal. */
function shownPlaces(ground: Ground, name: string, { near, hovered, focused }: LargeClusterView): string {
  if (near.includes(name) && near.length * ground.largeCluster.seats.mostPlaces <= MOST_BUTTONS) return 'all';
  const places: number[] = [];
  if (hovered?.node === name && hovered.pod !== undefined) places.push(ground.largeCluster.seatOf(hovered.pod).place);
  if (focused?.node === name) {
    const { columns } = ground.look(1);
    const at = focused.pod === undefined ? 0 : ground.largeCluster.seatOf(focused.pod).place;
    places.push(at, at - 1, at + 1, at - columns, at + columns);
  }
  return places.join(' ');
}

/** A node's status, for screen readers. */
function Description({ ground, index }: { readonly ground: Ground; readonly index: number }) {
  const { t } = useTexts('stage');
  const { readiness, off, cordoned, cpu, memory, pods } = ground.largeCluster.nodeNow(index);
  const state = [t('booting'), t('ready'), t('notReady'), t('unknown')][readiness]!;
  const words = [
    off ? t('fleet.off') : state,
    cordoned ? t('cordoned') : '',
    t('pods', { count: pods }),
    t('fleet.asked', { cpu: Math.round(cpu * 100), memory: Math.round(memory * 100) }),
  ];
  return <span className="visually-hidden">{words.filter(Boolean).join(', ')}</span>;
}

export type GridZoneType = Node<{ readonly index: number; readonly ground: Ground }, 'fleet-zone'>;

/** A zone's summary for screen readers. The wire from the API server ends here. */
export const GridZoneNode = memo(function GridZoneNode({ data: { index, ground } }: NodeProps<GridZoneType>) {
  const { t } = useTexts('stage');
  const { playback } = useAppStore();
  // Refresh once per virtual second.
  useStore(playback, viewUsEvery(1_000_000));
  const { nodes, ready, pods, troubled } = ground.zoneNow(index);
  return (
    <div className="fleet-zone">
      <span className="visually-hidden">{t('fleet.zone', { nodes, ready, pods, troubled })}</span>
    </div>
  );
});
