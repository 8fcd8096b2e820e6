import { ReactFlow, ReactFlowProvider, useViewportStore } from '@xyflow/react';
import '@xyflow/react/dist/base.css';
import { memo, useMemo, useRef, useState, type DOMAttributes, type PointerEvent } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { useTexts } from '../i18n/index.ts';
import { store, useConcealed, useLocked, voidsStorm } from '../state/index.ts';
import { AMONG_NODES, mostZoom } from './large-cluster/levels.ts';
import type { LargeClusterOnStage } from './large-cluster/useLargeCluster.ts';
import { classNames } from '../ui/class-names.ts';
import { MAX_FITTED_NODES } from './layout/layout.ts';
import type { Routes } from './layout/route.ts';
import { CLOSE_UP, isLargeStage, NODES_ONLY, REPLICATED, viewportOf, type Viewport } from '../kit/look/viewport.ts';
import { useStoppedIds } from '../kit/failures/stopped.ts';
import { graphOf, nodeTypes } from './graph.ts';
import { InteractionsContext } from './interactions/interactions-context.ts';
import { NodesGhost } from './interactions/NodesGhost.tsx';
import { PartGhost } from './interactions/PartGhost.tsx';
import { pointerHandlers } from '../kit/gestures/pointer-handlers.ts';
import { Tray, type TrayOffer } from './interactions/Tray.tsx';
import { useContextMenu } from '../kit/gestures/useContextMenu.ts';
import { useGrab } from './interactions/useGrab.ts';
import { useKeys } from '../kit/gestures/useKeys.ts';
import { useNodeDrag } from './interactions/useNodeDrag.ts';
import { useDraggedNodes, type DraggedNodes } from './interactions/useDraggedNodes.ts';
import { usePartDrag, type DraggedPart } from './interactions/usePartDrag.ts';
import { isAboutResources, LayersContext } from './layers/layers.ts';
import { useLayers } from './layers/useLayers.ts';
import { MessageLayer } from './messages/MessageLayer.tsx';
import { WorkloadLegend } from './nodes/WorkloadLegend.tsx';
import { useStageValue } from '../kit/steps/useShownAction.ts';
import { usesLane } from '../kit/steps/travelers.ts';
import { useDrawn } from './travel/useDrawn.ts';
import { useHighlighted } from './useHighlighted.ts';
import { useFit } from './useFit.ts';
import { FoldContext, useFold } from './useFold.ts';
import { NamesContext, useNames } from './useNames.ts';
import { useCalls } from './traffic/useCalls.ts';
import { useDisks } from './disks/useDisks.ts';
import { useLayout } from './useLayout.ts';
import { useStageSize } from '../kit/look/useStageSize.ts';
import { useUnmeasuredNodes } from './useUnmeasuredNodes.ts';
import { StageContexts } from './StageContexts.tsx';
import { InvolvedContext, useInvolved } from './involved.ts';
import { ViewButtons } from './ViewButtons.tsx';
import './stage.css';
import './components/control-plane.css';
import './cards.css';
import './nodes/nodes.css';
import './nodes/failure-status.css';
import './nodes/node-rows.css';
import './nodes/pods.css';
import './large-cluster/large-cluster.css';
import './highlight.css';
import { afterFirstPicture } from '../ui/first-picture.ts';
import { lazy } from '../ui/lazy.tsx';
import { MenuAt } from '../ui/index.ts';
import { usePlayedCards } from './played-cards.ts';
import { ObjectLayerContext, useObjectLayer } from './object-layers/useObjectLayer.ts';
import { useIsAboutPods } from './close-up.ts';

const MultiSelectBar = lazy(
  () =>
    afterFirstPicture().then(
      async () => (await import('./interactions/multi-select/MultiSelectBar.tsx')).MultiSelectBar,
    ),
  { skipsText: true },
);
const StageMenu = lazy(() => import('../kit/gestures/StageMenu.tsx').then((module) => module.StageMenu), {
  needs: [MenuAt],
});
const LargeClusterOverlay = lazy(() =>
  import('./large-cluster/LargeClusterOverlay.tsx').then((module) => module.LargeClusterOverlay),
);

interface ClusterViewProps {
  /** The smallest text while presenting, in CSS pixels. */
  readonly minText: number | undefined;
  readonly isReadOnly: boolean;
  /** The space beside the view's tabs. */
  readonly bar: HTMLElement | null;
}

/** The cluster as a live graph. It fills its parent and lays itself out for that size. */
export function ClusterView({ minText, isReadOnly, bar }: ClusterViewProps) {
  const element = useRef<HTMLDivElement>(null);
  const size = useStageSize(element);
  const involved = useInvolved();
  const hasTray = useStore(store().world.poweredOff.cell(''), (names) => names.length) + useStoppedIds().length > 0;
  const hasMessageLegend = useStore(store().settings, (now) => now.instruments || now.layers.includes('messages'));
  const mayScroll = useStore(store().world.machinesByRole.cell('worker'), (names) => names.length > MAX_FITTED_NODES);
  const isConcealed = useConcealed();
  const isTrayInBar = !isConcealed && size !== undefined && isLargeStage(size, minText);
  // The strip keeps room for an empty tray, so that nothing moves when a node fails. A phone's challenge can't spare it.
  const keepsRoom = size !== undefined && !isLargeStage(size, minText) && !(isConcealed && size.width < 560);
  const hasButtons = mayScroll || keepsRoom || (!isReadOnly && ((hasTray && !isTrayInBar) || hasMessageLegend));
  const hasFewNodes = useHasFewNodes();
  const layers = useLayers();
  const hasOneNode = useStore(store().world.machinesByRole.cell('worker'), (names) => names.length === 1);
  const isCloseUp = useStore(store().highlight, ({ shown }) => hasOneNode && isAboutResources(shown));
  const isReplicated = useIsSmallAndReplicated();
  const isAboutPods = useIsAboutPods() && hasFewNodes;
  const natural = isCloseUp ? CLOSE_UP : isAboutPods ? NODES_ONLY : isReplicated ? REPLICATED : undefined;
  const viewport = useMemo(
    () => size && viewportOf(size, minText, hasButtons, hasFewNodes, natural),
    [size, minText, hasButtons, hasFewNodes, natural],
  );
  return (
    <div ref={element} className="cluster-view">
      <InvolvedContext value={involved}>
        <LayersContext value={layers}>
          {viewport && (
            <SizedStage viewport={viewport} watching={isReadOnly} bar={bar} trayPlace={isTrayInBar ? bar : null} />
          )}
        </LayersContext>
      </InvolvedContext>
    </div>
  );
}

function useHasFewNodes(): boolean {
  const { machinesByRole } = store().world;
  const hasFewWorkers = useStore(machinesByRole.cell('worker'), (names) => names.length <= 4);
  return useStore(machinesByRole.cell('control-plane'), (names) => names.length <= 1) && hasFewWorkers;
}

function useIsSmallAndReplicated(): boolean {
  const { machinesByRole } = store().world;
  const hasOneRow = useStore(machinesByRole.cell('worker'), (names) => names.length <= 6);
  return useStore(machinesByRole.cell('control-plane'), (names) => names.length > 1) && hasOneRow;
}

interface SizedProps {
  readonly viewport: Viewport;
  readonly watching: boolean;
  readonly trayPlace: HTMLElement | null;
}

function SizedStage({ bar, ...props }: SizedProps & Pick<ClusterViewProps, 'bar'>) {
  const { t } = useTexts('stage');
  useDrawn();
  const names = useNames();
  const subject = useObjectLayer();
  const [fold, setFold] = useFold(names.count, props.viewport.size.height, subject?.name);
  const app = { calls: useCalls(), disks: useDisks() };
  const routes = useLayout(props.viewport, fold, names.prefix, app, subject?.name);
  if (!routes) return null;
  const note = (
    <span className="shared-prefix">
      {t('prefix')} <code>{names.prefix}</code>
    </span>
  );
  return (
    <ReactFlowProvider>
      {bar && names.prefix !== '' && createPortal(note, bar)}
      <NamesContext value={names}>
        <FoldContext value={setFold}>
          <ObjectLayerContext value={routes.layout.subject && subject}>
            <StageContexts layout={routes.layout} app={app}>
              <Graph routes={routes} {...props} />
            </StageContexts>
          </ObjectLayerContext>
        </FoldContext>
      </NamesContext>
    </ReactFlowProvider>
  );
}

const Graph = memo(function Graph({ routes, viewport, watching, trayPlace }: SizedProps & { readonly routes: Routes }) {
  useUnmeasuredNodes();
  const { layout } = routes;
  const keys = useTexts('stage').t(useStore(store().playback, voidsStorm('restore')) ? 'nodeKeysInStorm' : 'nodeKeys');
  const graph = useMemo(() => graphOf(layout, keys), [layout, keys]);
  const fit = useFit(layout, viewport);
  const { menu, close, handlers } = useContextMenu();
  const onKeyDown = useKeys();
  const { part, takePart } = usePartDrag();
  const interactions = useMemo(
    () => ({ readOnly: watching, takePart: watching ? () => undefined : takePart }),
    [takePart, watching],
  );
  const [isLocked, isConcealed, played] = [useLocked(), useConcealed(), usePlayedCards()];
  const drag = useNodeDrag(graph, routes);
  const { draggedItem: taken, take } = useDraggedNodes(drag.tray);
  const offer = drag.offer ?? trayOffer(taken, part);
  const [large, setLarge] = useState<LargeClusterOnStage>();
  const takeNodes = isConcealed || isLocked ? undefined : drag.take;
  const { fingers, handlers: grab } = useGrab({ takeNodes, takePart, scrolls: fit.isMovable });
  const zoomedIn = useViewportStore((state) => large !== undefined && state.transform[2] > AMONG_NODES);
  const { highlighting, nodes } = useHighlighted(drag.nodes);
  const isLaneInUse = useStageValue(usesLane);
  const shown = useMemo(() => (large ? [...nodes, ...large.nodes] : nodes), [nodes, large]);
  const className = classNames(
    'stage__graph',
    large && 'stage__graph--fleet',
    zoomedIn && 'stage__graph--among',
    isLocked && 'stage__graph--locked',
    isConcealed && (played ? 'stage__graph--played' : 'stage__graph--concealed'),
    offer && 'stage__graph--dragging',
    layout.compact && 'stage__graph--compact',
    highlighting && 'stage__graph--highlighting',
    isLaneInUse && 'stage__graph--traveled',
  );
  return (
    <InteractionsContext value={interactions}>
      <div
        className={className}
        {...pointerHandlers}
        {...(watching ? {} : { onKeyDown, ...mergeHandlers([grab, large?.handlers, handlers]) })}
      >
        {layout.grid && <LargeClusterOverlay grid={layout.grid} take={take} onChange={setLarge} />}
        <ReactFlow
          nodes={shown}
          nodeTypes={nodeTypes}
          defaultViewport={fit.view}
          {...fit.gestures}
          noPanClassName={fingers || watching ? 'nopan-by-finger' : 'nopan'}
          maxZoom={layout.grid ? mostZoom(layout.grid.pitch.width) : 3}
          {...flowOptions}
        />
        {fit.overflows && <div className="stage__toolbar" style={{ height: viewport.toolbar }} />}
        <MessageLayer routes={drag.routes} watching={watching} />
        {fit.isMovable && <ViewButtons onReset={fit.reset} onMore={fit.hasMoreBelow ? fit.scrollDown : undefined} />}
        {!watching && (!isLocked || offer) && <Tray ref={drag.tray} offer={offer} place={trayPlace} />}
        {!layout.hasRows && <WorkloadLegend style={{ height: viewport.toolbar }} zoom={viewport.zoom} />}
        {taken && <NodesGhost {...taken} />}
        {!layout.grid && !watching && <MultiSelectBar />}
        {part && <PartGhost {...part} />}
        {menu && <StageMenu menu={menu} onClose={close} />}
      </div>
    </InteractionsContext>
  );
});

function trayOffer(nodes: DraggedNodes | null, part: DraggedPart | null): TrayOffer | undefined {
  if (nodes) return { hint: nodes.over ? 'powersOff' : 'node', over: nodes.over };
  if (part?.outcome === 'stayOn' || part?.outcome === 'powerOff') return { hint: 'node', over: false };
  return part?.outcome === 'stay' || part?.outcome === 'stop' ? { hint: 'process', over: false } : undefined;
}

/** The stage handles drags, keys, selection and double-clicks itself. */
const flowOptions = {
  nodesDraggable: false,
  nodesConnectable: false,
  elementsSelectable: false,
  nodesFocusable: true,
  disableKeyboardA11y: true,
  deleteKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  zoomOnDoubleClick: false,
  minZoom: 0.4,
  attributionPosition: 'bottom-right',
} as const;

/** Merges event handlers. All of them get `pointerdown`, in the given order. */
function mergeHandlers(all: readonly (DOMAttributes<HTMLElement> | undefined)[]): DOMAttributes<HTMLElement> {
  const onPointerDownCapture = (event: PointerEvent<HTMLElement>): void =>
    all.forEach((handlers) => handlers?.onPointerDownCapture?.(event));
  return Object.assign({}, ...all, { onPointerDownCapture }) as DOMAttributes<HTMLElement>;
}
