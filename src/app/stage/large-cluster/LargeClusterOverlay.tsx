import { useLayoutEffect } from 'react';
import type { TakeNodes } from '../interactions/useDraggedNodes.ts';
import type { NodeGrid } from '../layout/node-grid.ts';
import { LargeClusterLayer } from './LargeClusterLayer.tsx';
import { Legend } from './Legend.tsx';
import { PickedBar } from './Picked.tsx';
import { SpotCard } from './SpotCard.tsx';
import { useLargeCluster, type LargeClusterOnStage } from './useLargeCluster.ts';

interface OverlayProps {
  readonly grid: NodeGrid;
  readonly take: TakeNodes;
  /** Gets the nodes and handlers that the graph must add, and undefined when the cluster is no longer large. */
  readonly onChange: (large: LargeClusterOnStage | undefined) => void;
}

/** The parts of a large cluster's view that are outside the graph. Loaded lazily, since most clusters are small. */
export function LargeClusterOverlay({ grid, take, onChange }: OverlayProps) {
  const large = useLargeCluster(grid, take);
  useLayoutEffect(() => onChange(large), [large, onChange]);
  useLayoutEffect(() => () => onChange(undefined), [onChange]);
  const { ground, view } = large;
  return (
    <>
      <LargeClusterLayer ground={ground} view={view} />
      <Legend ground={ground} />
      <SpotCard ground={ground} view={view} />
      <PickedBar view={view} />
    </>
  );
}
