import type { Node, NodeProps } from '@xyflow/react';
import { memo, useContext } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { NodeLabel } from '../decisions/NodeLabel.tsx';
import { VerdictsContext } from '../decisions/useVerdicts.ts';
import { bottomOf } from '../layout/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { isNameless, SharedGridContext } from '../nodes/shared-grid.ts';
import { WorkloadLegend } from '../nodes/WorkloadLegend.tsx';

const LINE = 18;
/** Text starts on the right of the wires to lower rows. */
const ROW_INSET = 12;
/** With more nodes, labels would hide each other. */
const MAX_LABELED = 12;
/** The width of the "Worker nodes" label, in pixels. */
export const WORKERS_WIDTH = 96;

/** The heading of the worker nodes, and the labels above them. */
export const LabelsNode = memo(function LabelsNode({ data: { layout } }: NodeProps<Node<{ readonly layout: Layout }>>) {
  const { t } = useTexts('stage');
  const { lane, zones, wires, nodes, grid, hasRows } = layout;
  // The scheduler's verdicts take the place of the heading.
  const headings = useContext(VerdictsContext) === undefined;
  const hasLegend = isNameless(useContext(SharedGridContext)) && hasRows;
  const top = bottomOf(lane) - LINE - 1;
  // The heading gives way to the first node's wire, which can carry a label of its own.
  const firstWire = Math.min(
    ...[...nodes.keys()]
      .map((name) => wires.get(name)!)
      .filter((wire) => wire.length === 2)
      .map(([start]) => start!.x),
  );
  const firstRow = Math.min(...[...nodes.values()].map(({ y }) => y));
  // With few nodes, the heading moves behind a wire that is in its way.
  const isBehindWire = firstWire <= WORKERS_WIDTH + 12;
  const hasHeading = !isBehindWire || (zones.length === 0 && nodes.size <= 3);
  const areWorkers = !store()
    .world.machinesByRole.keys('control-plane')
    .some((name) => nodes.has(name));
  return (
    <>
      {hasLegend && (
        <WorkloadLegend style={{ left: ROW_INSET, top: lane.y, width: lane.width - ROW_INSET, height: lane.height }} />
      )}
      {headings && !hasLegend && !grid && hasHeading && areWorkers && (
        <span
          className={isBehindWire ? 'stage-label stage-label--moved' : 'stage-label'}
          style={{ left: isBehindWire ? firstWire + 8 : ROW_INSET, top }}
        >
          {t('workers')}
        </span>
      )}
      {nodes.size <= MAX_LABELED &&
        [...nodes].map(([name, rect]) => (
          <NodeLabel
            key={name}
            node={name}
            rect={{ ...rect, y: hasRows ? bottomOf(rect) : rect.y === firstRow ? bottomOf(lane) - 1 : rect.y + 4 }}
          />
        ))}
    </>
  );
});
