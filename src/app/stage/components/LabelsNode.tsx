import type { Node, NodeProps } from '@xyflow/react';
import { memo, useContext } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { NodeLabel } from '../decisions/NodeLabel.tsx';
import { VerdictsContext } from '../decisions/useVerdicts.ts';
import { bottomOf } from '../layout/geometry.ts';
import type { Layout } from '../layout/layout.ts';

const LINE = 18;
/** With more nodes, labels would hide each other. */
const MAX_LABELED = 12;
/** The width of the "Worker nodes" label, in pixels. */
const WORKERS_WIDTH = 96;

/** The headings of the stage's areas, and the zone names above the nodes. */
export const LabelsNode = memo(function LabelsNode({ data: { layout } }: NodeProps<Node<{ readonly layout: Layout }>>) {
  const { t } = useTexts('stage');
  const { title, lane, zones, wires, nodes, grid } = layout;
  // The scheduler's verdicts take the place of the headings.
  const headings = useContext(VerdictsContext) === undefined;
  const top = bottomOf(lane) - LINE - 1;
  // The heading gives way to the first node's wire, which can carry a label of its own.
  const firstWire = Math.min(
    ...[...nodes.keys()]
      .map((name) => wires.get(name)!)
      .filter((wire) => wire.length === 2)
      .map(([start]) => start!.x),
  );
  // An embed has no legend, so there the heading moves behind a wire that is in its way.
  const isBehindWire = firstWire <= WORKERS_WIDTH + 12;
  const hasHeading = !isBehindWire || (store().options.embedded === true && zones.length === 0 && nodes.size <= 3);
  return (
    <>
      <span className="stage-label" style={{ left: 4, top: bottomOf(title) - LINE }} aria-hidden="true">
        {t('controlPlane')}
      </span>
      {headings && !grid && hasHeading && (
        <span
          className={isBehindWire ? 'stage-label stage-label--moved' : 'stage-label'}
          style={{ left: isBehindWire ? firstWire + 8 : 4, top }}
        >
          {t('workers')}
        </span>
      )}
      {nodes.size <= MAX_LABELED &&
        [...nodes].map(([name, rect]) => (
          <NodeLabel key={name} node={name} rect={rect.y === bottomOf(lane) ? rect : { ...rect, y: rect.y + 6 }} />
        ))}
      {headings &&
        zones.map(({ name, x, width }) => (
          <span
            key={name}
            className="stage-label stage-label--zone"
            style={{ left: x + width / 2 + 4, width: width / 2 - 8, top }}
          >
            {name}
          </span>
        ))}
    </>
  );
});
