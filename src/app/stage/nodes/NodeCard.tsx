import type { Node, NodeProps } from '@xyflow/react';
import { memo, useMemo, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { refersTo, useConcealed } from '../../state/index.ts';
import { classNames } from '../class-names.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { NodeFailureStatus } from '../failures/NodeFailureStatus.tsx';
import type { NodeFailure } from '../failures/node-failure.ts';
import { useNodeFailure } from '../failures/useNodeFailure.ts';
import { useInteractions } from '../interactions/interactions-context.ts';
import type { Rect } from '../layout/layout.ts';
import { nodeRegions, TWO_ROW_FOOTER } from '../layout/node-card.ts';
import { isLost, nodeView, type NodeView } from '../node-view.ts';
import { Bars } from './Bars.tsx';
import { DaemonBadge, KubeletBadge } from './DaemonBadge.tsx';
import { NodeHeader } from './NodeHeader.tsx';
import { exitOf } from './pod-line.ts';
import { PodField } from './PodField.tsx';
import { PullHint, usePullHint } from './PullHint.tsx';

type WorkerNode = Node<{
  readonly name: string;
  readonly label: string;
  readonly width: number;
  readonly height: number;
  readonly isRow: boolean;
}>;

const MARKS_HEIGHT = 20;

const place = ({ x, y, width, height }: Rect): CSSProperties => ({ left: x, top: y, width, height });

/** A worker node: the kubelet and runtime at the top, pods in the middle, and kube-proxy at the bottom. */
export const NodeCard = memo(function NodeCard({ data, dragging }: NodeProps<WorkerNode>) {
  const { name, label, width, height, isRow } = data;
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
  const { header, daemons, pods, footer, textWidth } = nodeRegions(data, hinted || failure !== undefined);
  const runtime = machine?.runtime ?? 'containerd';
  const shown = useStore(highlight, (state) => state.shown);
  // A card that is too small for its daemons still shows those that the guide names.
  const named = (daemons || pods.height < 2 * MARKS_HEIGHT ? [] : ['kubelet', runtime, 'kube-proxy']).filter(
    (component) => shown.some((one) => refersTo(one, `${name}/${component}`)),
  );
  const podsLost = off ? 'dead' : lost && 'unreachable';
  const exit = useMemo(() => exitOf({ width, height, isRow }), [width, height, isRow]);
  const listed = useConcealed() ? { ...view, taints: [] } : view;
  const marks = pods.height >= (isRow ? 2 * MARKS_HEIGHT : 56) && named.length === 0 ? marksOf(listed, pods.width) : [];
  const podsHeight = pods.height - (marks.length + named.length > 0 ? MARKS_HEIGHT : 0);
  const underPods = { x: pods.x, y: pods.y + podsHeight + 2, width: textWidth, height: MARKS_HEIGHT - 2 };
  const className = classNames(
    `node-card tone--${view.tone}`,
    (!daemons || width < 176) && 'node-card--small',
    isRow && 'node-card--row',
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
      <NodeHeader name={name} label={label} view={view} off={off} failure={failure} rect={header} isRow={isRow} />
      {daemons && (
        <div className="node-card__daemons" style={place(daemons)}>
          <KubeletBadge machine={name} />
          <DaemonBadge machine={name} component={runtime} />
        </div>
      )}
      <div className="node-card__pods" style={place({ ...pods, height: podsHeight })}>
        <PodField node={name} width={pods.width} height={podsHeight} lost={podsLost} onGrab={grabPod} exit={exit} />
      </div>
      {named.length > 0 && (
        <div className="node-card__daemons" style={place(underPods)}>
          {named.map((component) => (
            <DaemonBadge key={component} machine={name} component={component} />
          ))}
        </div>
      )}
      {marks.length > 0 && <Marks marks={marks} rect={underPods} />}
      {footer && (
        <NodeFooter name={name} failure={failure} hinted={hinted} hasProxy={daemons !== undefined} rect={footer} />
      )}
    </div>
  );
});

interface FooterProps {
  readonly name: string;
  readonly failure: NodeFailure | undefined;
  readonly hinted: boolean;
  readonly hasProxy: boolean;
  readonly rect: Rect;
}

/** The width of kube-proxy beside the bars, with its gap, and the width that two bars need. */
const [PROXY_WIDTH, TWO_BARS] = [76, 250];

function NodeFooter({ name, failure, hinted, hasProxy, rect }: FooterProps) {
  const isRow = hasProxy && rect.height < TWO_ROW_FOOTER;
  const barsWidth = rect.width - (isRow ? PROXY_WIDTH : 0);
  const isUsual = !failure && !hinted;
  return (
    <div className={classNames('node-card__footer', isRow && isUsual && 'node-card__footer--row')} style={place(rect)}>
      {failure && <NodeFailureStatus failure={failure} brief={rect.width < 200} />}
      {hinted && <PullHint node={name} />}
      {isUsual && barsWidth >= 56 && <Bars node={name} width={barsWidth} count={barsWidth >= TWO_BARS ? 2 : 1} />}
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
