import type { Node, NodeProps } from '@xyflow/react';
import { memo, useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { isNodeLost, type NodeHealth, nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { refersTo, useAppStore, useConcealed } from '../../state/index.ts';
import { useIsMarked } from '../steps/marked.ts';
import { isTaught, useStageValue } from '../../kit/steps/useShownAction.ts';
import { classNames } from '../../ui/class-names.ts';
import { Grip } from '../components/Grip.tsx';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { breakageOf } from '../../../read-cluster/node-failure.ts';
import { useNodeFailure } from '../../kit/failures/useNodeFailure.ts';
import { LayersContext } from '../layers/layers.ts';
import { styleOf, type Rect } from '../../kit/look/geometry.ts';
import { nodeRegions } from '../layout/node-card.ts';
import { nodeContents } from '../layout/node-contents.ts';
import { DaemonBadge, Daemons } from './DaemonBadge.tsx';
import { NodeFooter } from './NodeFooter.tsx';
import { NodeHeader } from './NodeHeader.tsx';
import { exitOf } from './pod-line.ts';
import { PodField } from './PodField.tsx';
import { usePullHint } from './PullHint.tsx';
import { usePodsHeight } from './shared-grid.ts';
import { DiskShape } from '../disks/DiskNode.tsx';
import type { DrawnDisk } from '../disks/useDisks.ts';
import { TrafficContext } from '../traffic/backends.ts';
import { usePlayedCards } from '../played-cards.ts';

type WorkerNode = Node<{
  readonly name: string;
  readonly label: string;
  readonly width: number;
  readonly height: number;
  readonly isRow: boolean;
  readonly isPlain: boolean;
  readonly hasLargeDaemons: boolean;
  readonly isHeld?: boolean;
}>;

/** A worker node: its daemons at the top, and its pods under them. */
export const NodeCard = memo(function NodeCard({ data }: NodeProps<WorkerNode>) {
  const { name, label, width, height, isRow, isPlain } = data;
  const { world } = useAppStore();
  const machine = useStore(world.cell('machines', name));
  const view = nodeHealthOf(useStore(world.cell('objects', `nodes/${name}`)));
  const selected = useSelected(`nodes/${name}`);
  const highlighted = useIsHighlighted(`nodes/${name}`);
  const isMarked = useIsMarked(`${name}/kubelet`);
  const reported = useNodeFailure(name);
  const failure = reported?.recoveryPhase === 'returning' ? undefined : reported;
  const hinted = useStore(usePullHint(), (hint) => hint === name) && !failure;
  const off = machine?.powered === false;
  const lost = isNodeLost(machine, view) || failure !== undefined;
  const hasLargeDaemons = data.hasLargeDaemons && !failure;
  const shape = { ...data, hasLargeDaemons };
  const { header, daemons } = nodeRegions(shape);
  const runtime = machine?.runtime ?? 'containerd';
  const named = useNamedDaemons(name, daemons ? [] : ['kubelet', runtime, 'kube-proxy']);
  const marks = useMarks(name, view, width);
  const contents = nodeContents(shape, {
    status: failure !== undefined,
    isOff: off,
    hint: hinted,
    meters: useContext(LayersContext).meters === true || view.gpus > 0,
    marks: named.length > 0 || marks.some(({ isStatus }) => !isStatus) ? 'needed' : marks.length > 0 && 'optional',
    daemon: named.length === 1,
    podsHeight: usePodsHeight(name),
  });
  const { pods } = contents;
  // A node without power runs no daemons, so its taints can have their place.
  const marksRect =
    contents.marks ?? (off && marks.length > 0 && contents.status?.y !== daemons?.y ? daemons : undefined);
  // While a node boots, nothing runs on it yet.
  const podsLost = off || (reported && breakageOf(world, name) === 'restarted') ? 'dead' : lost && 'unreachable';
  const exit = useMemo(
    () => exitOf({ width, height, isRow, isPlain, hasLargeDaemons }),
    [width, height, isRow, isPlain, hasLargeDaemons],
  );
  const className = classNames(
    `card node-card tone--${view.tone}`,
    (!daemons || width < 176) && 'node-card--small',
    isRow ? 'node-card--row' : isPlain && 'node-card--plain',
    off && 'node-card--off',
    lost && 'node-card--lost',
    view.status === 'joining' && 'node-card--joining',
    data.isHeld && 'node-card--dragged',
    hinted && !data.isHeld && 'node-card--hinted',
    isMarked && !daemons && 'is-marked',
    selected && 'is-selected',
    highlighted && 'is-highlighted',
    view.cordoned && 'node-card--cordoned',
  );
  return (
    <div className={className} style={{ width, height }}>
      <NodeHeader name={name} label={label} view={view} off={off} failure={failure} rect={header} isRow={isRow} />
      {daemons && !off && <Daemons machine={name} runtime={runtime} rect={daemons} nodeWidth={width} />}
      <div className="node-card__pods" style={styleOf(pods)}>
        <PodField node={name} width={pods.width} height={pods.height} lost={podsLost} exit={exit} />
      </div>
      {named.length > 0 && contents.marks && (
        <div className="node-card__daemons" style={styleOf(contents.marks)}>
          {named.map((component) => (
            <DaemonBadge key={component} machine={name} component={component} />
          ))}
        </div>
      )}
      {named.length === 0 && marksRect && <Marks marks={marks} rect={marksRect} />}
      <NodeFooter name={name} failure={failure} contents={contents} />
      {!isRow && !off && <Grip hint="pull" />}
    </div>
  );
});

/** A card that is too small for its daemons still shows those that the guide names. */
function useNamedDaemons(node: string, hidden: readonly string[]): string[] {
  const shown = useStore(useAppStore().highlight, (state) => state.shown);
  return hidden.filter((component) => shown.some((one) => refersTo(one, `${node}/${component}`)));
}

interface Mark {
  readonly text: string;
  readonly title: string;
  readonly isStatus?: boolean;
  /** A local volume, which stays inside its node. */
  readonly disk?: DrawnDisk;
}

/** The taints that only repeat a node's status, which free play leaves out. Of their two effects, the card names the one that evicts. */
const STATUS_TAINT = /^node\.kubernetes\.io\/(unreachable|not-ready)$/;
const MIN_WIDTH_FOR_STATUS_TAINT = 166;

/** What keeps pods off a node: a cordon, resource pressure and taints. */
const marksOf = ({ cordoned, pressures, taints }: NodeHealth, repeatsStatus: boolean): readonly Mark[] => [
  ...[...(cordoned ? ['SchedulingDisabled'] : []), ...pressures].map((text) => ({ text, title: text })),
  ...taints
    .filter(({ key }) => repeatsStatus || !STATUS_TAINT.test(key))
    .map(({ key, effects }) => ({
      text: `${key.slice(key.lastIndexOf('/') + 1)}:${STATUS_TAINT.test(key) && effects.includes('+') ? 'NoExecute' : effects}`,
      title: `${key}:${effects}`,
      isStatus: STATUS_TAINT.test(key),
    })),
];

function useMarks(name: string, view: NodeHealth, width: number): readonly Mark[] {
  const isPlayed = usePlayedCards() !== undefined;
  const repeatsStatus = (useStageValue(isTaught) || isPlayed) && width >= MIN_WIDTH_FOR_STATUS_TAINT;
  const disks = useContext(TrafficContext).disks.filter(({ home }) => home === name);
  const marks = marksOf(useConcealed() && !isPlayed ? { ...view, taints: [] } : view, repeatsStatus);
  return [...disks.map((disk) => ({ text: disk.label, title: disk.key, disk })), ...marks];
}

function Marks({ marks, rect }: { readonly marks: readonly Mark[]; readonly rect: Rect }) {
  return (
    <div className="node-card__marks" style={styleOf(rect)}>
      {marks.map(({ text, title, disk }) =>
        disk ? (
          <DiskShape key={title} disk={disk} size={{ width: 17, height: 18 }} look="local" />
        ) : (
          <span key={title} className="tag" title={title}>
            {text}
          </span>
        ),
      )}
    </div>
  );
}
