import { type Edge, MarkerType, type NodeChangeset, ReactFlow, ReactFlowProvider, useReactFlow } from '@xyflow/react';
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { OpenView } from '../../kit/components/OpenView.tsx';
import { store } from '../../state/index.ts';
import { useIsLoading } from '../../state/hooks/use-loading.ts';
import { Button, Icon, IconButton } from '../../ui/index.ts';
import { BOX } from './box-size.ts';
import { Filters } from './Filters.tsx';
import { ObjectNode, type ObjectNodeData } from './ObjectNode.tsx';
import { relationKinds } from './relations.ts';
import { useArrangement, type Position } from './useArrangement.ts';
import { useExploreGraph } from './useExploreGraph.ts';
import type { Box, ExploreGraph, Filters as Values } from './view.ts';
import './explore.css';
import { NamespaceSelect } from '../../kit/components/NamespaceSelect.tsx';

const nodeTypes = { object: ObjectNode };
const own: Values = {
  own: true,
  namespaces: [],
  kinds: [],
  relations: relationKinds,
  labels: '',
  name: '',
  around: '',
};

/** A graph of the cluster's API objects and their relationships. The App view shows their health. */
export function Explore({ close }: { readonly close: ReactNode }) {
  const { t } = useTexts('explore');
  const [filters, setFilters] = useState(own);
  const namespace = useStore(store().world.filter.state);
  // The choice among all objects has its own list of namespaces, which includes Kubernetes' own.
  const graph = useExploreGraph(
    useMemo(() => (filters.own && namespace ? { ...filters, namespaces: [namespace] } : filters), [filters, namespace]),
  );
  const isLoading = useIsLoading(store());
  const selected = useStore(store().selection, (state) =>
    state.selected?.kind === 'object' ? state.selected.key : '',
  );
  return (
    <section id="stage" className="explore" aria-label={t('title')} tabIndex={-1}>
      <div className="explore__head">
        {/* The view of the user's own objects is already explained by the headline. */}
        <p>{!filters.own && t('allText')}</p>
        {filters.own && <NamespaceSelect />}
        <OpenView name="app" subject={selected || undefined} />
        <Button
          look="quiet"
          role="switch"
          aria-checked={!filters.own}
          onClick={() =>
            setFilters({ ...own, own: !filters.own, namespaces: filters.own && namespace ? [namespace] : [] })
          }
        >
          <i className="explore__switch" />
          {t('everything')}
        </Button>
        {close}
      </div>
      {!filters.own && (
        <Foldable title={t('filters')}>
          <Filters filters={filters} graph={graph} onChange={setFilters} selected={selected} />
        </Foldable>
      )}
      {graph === null && (
        <p className="explore__say" role="alert">
          {t('badLabels')}
        </p>
      )}
      {graph?.boxes.length === 0 && !isLoading && (
        <p className="explore__say">{t(filters.own ? 'empty' : 'nothingFits')}</p>
      )}
      {graph && graph.left > 0 && <p className="explore__say">{t('left', { count: graph.left })}</p>}
      {/* The key positions the graph again when the switch replaces it. */}
      <ReactFlowProvider key={String(filters.own)}>
        <Canvas graph={graph ?? null} selected={selected} />
      </ReactFlowProvider>
    </section>
  );
}

/** On a narrow screen, collapses the filters to leave room for the graph. */
function Foldable({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [narrow] = useState(() => window.innerWidth < 640);
  if (!narrow) return children;
  return (
    <details className="explore__fold">
      <summary>{title}</summary>
      {children}
    </details>
  );
}

function Canvas({ graph, selected }: { readonly graph: ExploreGraph | null; readonly selected: string }) {
  const { t } = useTexts('explore');
  const places = useArrangement(graph);
  const nodes = useMemo(
    () => (graph ? graph.boxes.flatMap((box) => nodeOf(box, places.get(box.id), selected)) : []),
    [graph, places, selected],
  );
  const edges = useMemo(() => (graph ? edgesOf(graph, selected) : []), [graph, selected]);
  const select = (box: Box): void => store().selection.getState().select({ kind: 'object', key: box.keys[0]! });
  // Also handles selecting a box with Enter.
  const choose = (changes: NodeChangeset<ObjectNodeData>): void => {
    for (const change of changes)
      if (change.type === 'select' && change.selected) select(nodes.find(({ id }) => id === change.id)!.data.box);
  };
  return (
    <div className="explore__canvas">
      <ReactFlow<ObjectNodeData>
        nodes={nodes}
        edges={edges}
        nodeTypes={nodeTypes}
        onNodeClick={(_event, node) => select(node.data.box)}
        onNodesChange={choose}
        nodesDraggable={false}
        nodesConnectable={false}
        edgesFocusable={false}
        elevateNodesOnSelect={false}
        minZoom={0.1}
        maxZoom={2}
        attributionPosition="bottom-right"
        aria-label={t('graph')}
      >
        <FitWhenNew boxes={nodes.length} />
      </ReactFlow>
    </div>
  );
}

const MARGIN = 12;

/** Positions the graph when the view opens, and renders the zoom buttons. */
function FitWhenNew({ boxes }: { readonly boxes: number }) {
  const { t } = useTexts('stage');
  const { fitView, zoomIn, zoomOut, getNodes, getNodesBounds, getViewport, setViewport } = useReactFlow();
  const some = boxes > 0;
  useEffect(() => {
    if (!some) return undefined;
    const open = async (): Promise<void> => {
      // Opens at full size, so that the text is readable. A graph that doesn't fit starts at its top left corner.
      await fitView({ minZoom: 1, maxZoom: 1 });
      const { x, y } = getViewport();
      const bounds = getNodesBounds(getNodes());
      void setViewport({ x: Math.max(x, MARGIN - bounds.x), y: Math.max(y, MARGIN - bounds.y), zoom: 1 });
    };
    const timer = setTimeout(() => void open(), 60);
    return () => clearTimeout(timer);
  }, [some, fitView, getNodes, getNodesBounds, getViewport, setViewport]);
  return (
    <div className="view-buttons">
      <IconButton label={t('zoomIn')} onClick={() => void zoomIn()}>
        <Icon name="plus" size={14} />
      </IconButton>
      <IconButton label={t('zoomOut')} onClick={() => void zoomOut()}>
        <Icon name="minus" size={14} />
      </IconButton>
      <IconButton label={t('fit')} onClick={() => void fitView({ padding: 0.08, maxZoom: 1, duration: 240 })}>
        <Icon name="fit" size={14} />
      </IconButton>
    </div>
  );
}

function nodeOf(box: Box, position: Position | undefined, selected: string): ObjectNodeData[] {
  if (!position) return [];
  return [
    {
      id: box.id,
      type: 'object',
      position,
      data: { box },
      selected: box.keys.includes(selected),
      ...BOX,
      ariaLabel: labelOf(box),
    } as ObjectNodeData,
  ];
}

const labelOf = ({ resource, name }: Box): string => `${resource} ${name}`;

function edgesOf({ boxes, relations }: ExploreGraph, selected: string): Edge[] {
  const labels = new Map(boxes.map((box) => [box.id, labelOf(box)]));
  const chosen = boxes.find(({ keys }) => keys.includes(selected))?.id;
  return relations.map(({ kind, from, to }) => ({
    id: `${kind} ${from} ${to}`,
    source: from,
    target: to,
    type: 'default',
    ariaLabel: `${labels.get(from)} → ${labels.get(to)}`,
    className: `relation relation--${kind} ${chosen !== undefined && (from === chosen || to === chosen) ? 'relation--near' : ''}`,
    markerEnd: { type: MarkerType.ArrowClosed, width: 14, height: 14, color: 'var(--wire)' },
    focusable: false,
  }));
}
