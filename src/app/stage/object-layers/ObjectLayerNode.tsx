import type { Node, NodeProps } from '@xyflow/react';
import { useContext } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, viewUs, viewUsEvery } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { MoreList } from '../components/MoreNode.tsx';
import { useRevision } from '../desired-state/useWorkloads.ts';
import { bottomOf, styleOf } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { Budgets } from './Budgets.tsx';
import { Operator } from './Operator.tsx';
import { reachOf } from './pod-reach.ts';
import { Selectors } from './Selectors.tsx';
import { definitionsOf } from './choose-layer.ts';
import { MAX_DRAWN, ObjectLayerContext, type DrawnObjectLayer } from './useObjectLayer.ts';
import './object-layers.css';

const LAYERS = { selectors: Selectors, budget: Budgets, operator: Operator };
const PADDING = 5;
/** A request that reads changes no object. */
const often = viewUsEvery(100_000);

/** Draws the subject under the folded control plane's name, with its lines to the pods. */
export function ObjectLayerNode({ data: { layout } }: NodeProps<Node<{ readonly layout: Layout }>>) {
  const subject = useContext(ObjectLayerContext);
  // React Flow removes a node one render after the layout has dropped it.
  return subject && layout.subject ? <Band subject={subject} layout={layout} /> : null;
}

function Band({ subject, layout }: { readonly subject: DrawnObjectLayer; readonly layout: Layout }) {
  const { t } = useTexts('objectLayers');
  const { world, marks, playback } = useAppStore();
  const places = useStore(subject.places);
  useRevision();
  useThrottled(playback, often, 200);
  const [band, { name, keys }] = [layout.subject!, subject];
  const area = { x: PADDING, y: band.y, width: band.width - 2 * PADDING, height: band.height - PADDING };
  const all = keys.flatMap((key) => (world.object(key) ? [[key, world.object(key)!] as const] : []));
  const objects = all.slice(0, layout.compact && name === 'budget' ? 1 : MAX_DRAWN);
  const isEmpty = (name === 'operator' ? definitionsOf(world) : all).length === 0;
  const Layer = LAYERS[name];
  return (
    <div className={classNames('subject', layout.compact && 'subject--compact')}>
      <div className="subject__frame" style={styleOf(band)} />
      {isEmpty ? (
        <p className="subject__empty" style={styleOf(area)}>
          {t(`${name}.empty`)}
        </p>
      ) : (
        <Layer
          moment={{ world, marks, nowUs: viewUs(playback.getState()) }}
          layout={layout}
          area={area}
          objects={objects}
          reach={(pod) => reachOf(layout, places, pod)}
        />
      )}
      {all.length > objects.length && (
        <div
          className="subject__more" // Under the band's right end are the numbers of an action's steps.
          style={
            name === 'operator'
              ? { left: band.width, top: band.y, translate: '-100%' }
              : { left: 0, top: bottomOf(band) }
          }
        >
          <MoreList
            isInline
            keys={all.slice(objects.length).map(([key]) => key)}
            label={t('more', { count: all.length - objects.length })}
          />
        </div>
      )}
    </div>
  );
}
