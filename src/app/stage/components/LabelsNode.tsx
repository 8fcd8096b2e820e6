import type { Node, NodeProps } from '@xyflow/react';
import { memo, useContext } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store, useAppStore } from '../../state/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { ActionLayer } from '../steps/ActionLayer.tsx';
import { NodeLabel } from '../decisions/NodeLabel.tsx';
import { VerdictsContext } from '../decisions/useVerdicts.ts';
import { bottomOf } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { isNameless, SharedGridContext } from '../nodes/shared-grid.ts';
import { WorkloadLegend } from '../nodes/WorkloadLegend.tsx';

const ProxyPodNote = lazy(() => import('./ProxyPodNote.tsx').then((module) => module.ProxyPodNote));

const LINE = 18;
/** Text starts on the right of the wires to lower rows. */
const ROW_INSET = 12;
/** With more nodes, labels would hide each other. */
const MAX_LABELED = 12;
/** The width of the "Worker nodes" label, in pixels. */
export const WORKERS_WIDTH = 88;

/** Where that label starts: at the edge, or behind the first node's wire if that is in its way. */
export function headingLeft({ nodes, wires }: Layout): number {
  const [first = ''] = nodes.keys();
  const wire = wires.get(first);
  const x = wire?.at(-1)!.x ?? 0;
  return x > (nodes.get(first)?.x ?? 0) && x <= ROW_INSET + WORKERS_WIDTH ? x + 8 : ROW_INSET;
}

/** What is drawn over the cards: the worker nodes' heading and labels, and the current action. */
export const LabelsNode = memo(function LabelsNode({ data: { layout } }: NodeProps<Node<{ readonly layout: Layout }>>) {
  const { t } = useTexts('stage');
  const { lane, zones, nodes, grid, hasRows } = layout;
  // The scheduler's verdicts take the place of the heading.
  const headings = useContext(VerdictsContext) === undefined && !layout.subject && !layout.cloud;
  const hasLegend = isNameless(useContext(SharedGridContext)) && hasRows;
  const top = bottomOf(lane) - LINE - 1;
  const firstRow = Math.min(...[...nodes.values()].map(({ y }) => y));
  const left = headingLeft(layout);
  // A wire with a fault has a label in the same place.
  const faults = useStore(useAppStore().world.linkFaults.cell('')).length;
  const hasHeading = (hasRows || faults === 0) && (left === ROW_INSET || (zones.length === 0 && nodes.size <= 3));
  const host = store()
    .world.machinesByRole.keys('control-plane')
    .find((name) => nodes.has(name));
  const nextWire = Math.min(
    lane.width,
    ...[...nodes.keys()].map((name) => layout.wires.get(name)![0]!.x).filter((x) => x > left),
  );
  return (
    <>
      {hasLegend && (
        <WorkloadLegend style={{ left: ROW_INSET, top: lane.y, width: lane.width - ROW_INSET, height: lane.height }} />
      )}
      {headings && !hasLegend && !grid && hasHeading && !host && (
        // This layer comes last, so a screen reader would read the heading after everything that it heads.
        <span className="stage-label" style={{ left, top }} aria-hidden="true">
          {t('workers')}
        </span>
      )}
      {headings && !hasLegend && hasHeading && host && !layout.folded && nodes.size === 1 && (
        <ProxyPodNote node={host} left={nextWire + 8} top={top} width={lane.width - nextWire - 8} />
      )}
      {nodes.size <= MAX_LABELED &&
        !layout.subject &&
        [...nodes].map(([name, rect]) => (
          <NodeLabel
            key={name}
            node={name}
            rect={{ ...rect, y: hasRows ? bottomOf(rect) : rect.y === firstRow ? bottomOf(lane) - 1 : rect.y + 4 }}
          />
        ))}
      <ActionLayer layout={layout} />
    </>
  );
});
