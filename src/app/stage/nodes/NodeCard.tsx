import type { Node, NodeProps } from '@xyflow/react';
import { memo, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { classNames } from '../class-names.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { NodeFailureStatus } from '../failures/NodeFailureStatus.tsx';
import type { NodeFailure } from '../failures/node-failure.ts';
import { useNodeFailure } from '../failures/useNodeFailure.ts';
import { useInteractions } from '../interactions/interactions-context.ts';
import type { Rect } from '../layout/layout.ts';
import { nodeRegions, TWO_ROW_FOOTER } from '../layout/node-card.ts';
import { isLost, nodeView, type NodeView } from '../node-view.ts';
import { useSubjects } from '../subjects/subjects.ts';
import { Bars } from './Bars.tsx';
import { DaemonBadge, KubeletBadge } from './DaemonBadge.tsx';
import { NodeHeader } from './NodeHeader.tsx';
import { PodField } from './PodField.tsx';
import { PullHint, usePullHint } from './PullHint.tsx';

type WorkerNode = Node<{
  readonly name: string;
  readonly label: string;
  readonly width: number;
  readonly height: number;
}>;

const MARKS_HEIGHT = 20;
const PROXY_HEIGHT = 20;

const place = ({ x, y, width, height }: Rect): CSSProperties => ({ left: x, top: y, width, height });

/** A worker node: the kubelet and runtime at the top, pods in the middle, and kube-proxy at the bottom. */
export const NodeCard = memo(function NodeCard({ data, dragging }: NodeProps<WorkerNode>) {
  const { name, label, width, height } = data;
  const { world, highlight } = useAppStore();
  const machine = useStore(world.cell('machines', name));
  const view = nodeView(useStore(world.cell('objects', `nodes/${name}`)));
  const selected = useSelected(`nodes/${name}`);
  const highlighted = useIsHighlighted(`nodes/${name}`);
  const { grabPod } = useInteractions();
  const reported = useNodeFailure(name);
  const failure = reported?.recoveryPhase === 'returning' ? undefined : reported;
  const hinted = useStore(usePullHint(), (hint) => hint === name) && !dragging && !failure;
  const off = machine?.powered === false;
  const lost = isLost(machine, view) || failure !== undefined;
  const { header, daemons, pods, footer } = nodeRegions({ width, height }, hinted || failure !== undefined);
  const NodeBody = useSubjects((subjects) => subjects.NodeBody);
  // The node's body then draws requests and use, with labels.
  const hasUsage = useStore(highlight, ({ shown }) => shown.includes('usage')) && NodeBody && !failure && !hinted;
  const spare = hasUsage && footer ? footer.height - (daemons ? PROXY_HEIGHT : 0) : 0;
  const podsLost = off ? 'dead' : lost && 'unreachable';
  const depth = height - pods.y - 1;
  const marks = pods.height >= 56 && !NodeBody ? marksOf(view, pods.width) : [];
  const podsHeight = pods.height - (marks.length > 0 ? MARKS_HEIGHT : 0);
  const className = classNames(
    `node-card tone--${view.tone}`,
    (!daemons || width < 176) && 'node-card--small',
    off && 'node-card--off',
    lost && 'node-card--lost',
    dragging && 'node-card--dragged',
    hinted && 'node-card--hinted',
    selected && 'is-selected',
    highlighted && 'is-highlighted',
    view.cordoned && 'node-card--cordoned',
  );
  return (
    <div className={className} style={{ width, height }}>
      <NodeHeader name={name} label={label} view={view} off={off} failure={failure} rect={header} />
      {daemons && (
        <div className="node-card__daemons" style={place(daemons)}>
          <KubeletBadge machine={name} />
          <DaemonBadge machine={name} component={machine?.runtime ?? 'containerd'} />
        </div>
      )}
      <div className="node-card__pods" style={place({ ...pods, height: podsHeight })}>
        {NodeBody ? (
          <NodeBody
            node={name}
            rect={pods}
            lost={podsLost}
            depth={depth}
            hasDaemons={daemons !== undefined}
            spare={spare}
          />
        ) : (
          <PodField node={name} width={pods.width} height={podsHeight} lost={podsLost} onGrab={grabPod} depth={depth} />
        )}
      </div>
      {marks.length > 0 && <Marks marks={marks} rect={{ ...pods, y: pods.y + podsHeight + 2, height: 18 }} />}
      {footer && (
        <NodeFooter
          name={name}
          failure={failure}
          hinted={hinted}
          hasBars={!hasUsage}
          hasProxy={daemons !== undefined}
          rect={footer}
        />
      )}
    </div>
  );
});

interface FooterProps {
  readonly name: string;
  readonly failure: NodeFailure | undefined;
  readonly hinted: boolean;
  readonly hasBars: boolean;
  readonly hasProxy: boolean;
  readonly rect: Rect;
}

/** The width of kube-proxy beside the bars, with its gap, and the width that two bars need. */
const [PROXY_WIDTH, TWO_BARS] = [76, 250];

function NodeFooter({ name, failure, hinted, hasBars, hasProxy, rect }: FooterProps) {
  const isRow = hasProxy && rect.height < TWO_ROW_FOOTER;
  const barsWidth = rect.width - (isRow ? PROXY_WIDTH : 0);
  const isUsual = !failure && !hinted;
  return (
    <div className={classNames('node-card__footer', isRow && isUsual && 'node-card__footer--row')} style={place(rect)}>
      {failure && <NodeFailureStatus failure={failure} brief={rect.width < 200} />}
      {hinted && <PullHint node={name} />}
      {isUsual && hasBars && barsWidth >= 56 && (
        <Bars node={name} width={barsWidth} count={barsWidth >= TWO_BARS ? 2 : 1} />
      )}
      {isUsual && hasProxy && <DaemonBadge machine={name} component="kube-proxy" />}
    </div>
  );
}

interface Mark {
  readonly text: string;
  readonly title: string;
}

/** The taints that only repeat a node's status. */
const STATUS_TAINT = /^node\.kubernetes\.io\/(unreachable|not-ready)$/;
const MIN_WIDTH_FOR_STATUS_TAINT = 220;

/** What keeps pods off a node: a cordon, resource pressure and taints. */
const marksOf = ({ cordoned, pressures, taints }: NodeView, width: number): readonly Mark[] => [
  ...[...(cordoned ? ['SchedulingDisabled'] : []), ...pressures].map((text) => ({ text, title: text })),
  ...taints
    .filter(({ key }) => width >= MIN_WIDTH_FOR_STATUS_TAINT || !STATUS_TAINT.test(key))
    .map(({ key, effects }) => ({
      text: `${key.slice(key.lastIndexOf('/') + 1)}:${effects}`,
      title: `${key}:${effects}`,
    })),
];

function Marks({ marks, rect }: { readonly marks: readonly Mark[]; readonly rect: Rect }) {
  return (
    <div className="node-card__marks" style={place(rect)}>
      {marks.map(({ text, title }) => (
        <span key={title} title={title}>
          {text}
        </span>
      ))}
    </div>
  );
}
