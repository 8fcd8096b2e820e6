import type { Node, NodeProps } from '@xyflow/react';
import { memo, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { Glyph } from '../../ui/index.ts';
import { classNames } from '../class-names.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { Countdown } from '../failures/Countdown.tsx';
import { NodeFailureStatus } from '../failures/NodeFailureStatus.tsx';
import type { NodeFailure } from '../failures/node-failure.ts';
import { useNodeFailure } from '../failures/useNodeFailure.ts';
import { useInteractions } from '../interactions/interactions-context.ts';
import type { Rect } from '../layout/layout.ts';
import { shortNodeName } from '../layout/names.ts';
import { nodeRegions } from '../layout/node-card.ts';
import { isLost, nodeView, type NodeView } from '../node-view.ts';
import { useSubjects } from '../subjects/subjects.ts';
import { Bars } from './Bars.tsx';
import { DaemonBadge, KubeletBadge } from './DaemonBadge.tsx';
import { LeaseRing } from './LeaseRing.tsx';
import { PodField } from './PodField.tsx';
import { PullHint, usePullHint } from './PullHint.tsx';

type WorkerNode = Node<{ readonly name: string; readonly width: number; readonly height: number }>;

const MARKS_HEIGHT = 20;
const PROXY_HEIGHT = 25;

const place = ({ x, y, width, height }: Rect): CSSProperties => ({ left: x, top: y, width, height });

/** A worker node: the kubelet and runtime at the top, pods in the middle, and kube-proxy at the bottom. */
export const NodeCard = memo(function NodeCard({ data: { name, width, height }, dragging }: NodeProps<WorkerNode>) {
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
  const marks = pods.height >= 60 && !NodeBody ? marksOf(view) : [];
  const podsHeight = pods.height - (marks.length > 0 ? MARKS_HEIGHT : 0);
  const className = classNames(
    `node-card tone--${view.tone}`,
    !daemons && 'node-card--small',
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
      <NodeHeader name={name} view={view} off={off} failure={failure} rect={header} />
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
          roomy={daemons !== undefined}
          rect={footer}
        />
      )}
    </div>
  );
});

interface FooterProps extends Pick<HeaderProps, 'name' | 'failure' | 'rect'> {
  readonly hinted: boolean;
  readonly hasBars: boolean;
  readonly roomy: boolean;
}

function NodeFooter({ name, failure, hinted, hasBars, roomy, rect }: FooterProps) {
  return (
    <div className="node-card__footer" style={place(rect)}>
      {failure && <NodeFailureStatus failure={failure} brief={rect.width < 200} />}
      {hinted && <PullHint node={name} />}
      {!failure && !hinted && hasBars && (
        <Bars node={name} arrangement={roomy ? 'row' : rect.height > 30 ? 'column' : 'fullest'} />
      )}
      {!failure && !hinted && roomy && <DaemonBadge machine={name} component="kube-proxy" />}
    </div>
  );
}

/** A long name is cut in the middle, because its last characters tell it from its siblings. */
const TAIL = 4;

interface HeaderProps {
  readonly name: string;
  readonly view: NodeView;
  readonly off: boolean;
  readonly failure: NodeFailure | undefined;
  readonly rect: Rect;
}

function NodeHeader({ name, view, off, failure, rect }: HeaderProps) {
  const { t } = useTexts('stage');
  const { topology, settings } = useAppStore();
  const isBare = useStore(topology, (cluster) => cluster?.bare === true);
  const label = useStore(topology, (cluster) => shortNodeName(name, cluster?.nodes ?? []));
  const detailed = useStore(settings, ({ instruments }) => instruments);
  // `kubectl get nodes` prints NotReady for both values of the condition, False and Unknown.
  const joining = off || isBare ? t('noNode') : t('booting');
  const status = view.status === 'joining' ? joining : view.status === 'Ready' ? t('ready') : t('notReady');
  const countdown = failure?.untilUs !== undefined && rect.width >= 100 && (
    <Countdown fromUs={failure.fromUs} untilUs={failure.untilUs} />
  );
  return (
    <div className="node-card__header" style={place(rect)}>
      <b className="node-card__name mono" title={name}>
        <span>{label.slice(0, -TAIL)}</span>
        {label.slice(-TAIL)}
      </b>
      <span className="node-card__status" title={status}>
        <Glyph tone={view.tone} />
        <span className={rect.width < (countdown ? 180 : 136) ? 'visually-hidden' : undefined}>{status}</span>
      </span>
      {countdown || (!failure && detailed && rect.width >= 170 && <LeaseRing node={name} />)}
    </div>
  );
}

interface Mark {
  readonly text: string;
  readonly title: string;
}

/** What keeps pods off a node: a cordon, resource pressure and taints. */
const marksOf = ({ cordoned, pressures, taints }: NodeView): readonly Mark[] => [
  ...[...(cordoned ? ['SchedulingDisabled'] : []), ...pressures].map((text) => ({ text, title: text })),
  ...taints.map(({ key, effects }) => ({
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
