import { useReactFlow } from '@xyflow/react';
import { useStore } from 'zustand';
import { nodeBits } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { isLostState, moodOf, toneOfMood } from '../../state/large-cluster/node-mood.ts';
import { Glyph } from '../../ui/index.ts';
import { toneOfCode } from './colours.ts';
import type { Ground } from './scene.ts';
import type { LargeClusterViewStore, Spot } from './view.ts';

/** Cells wider than this, in screen pixels, show the details themselves. */
const TELLING_CELL = 190;

/** A tooltip for the hovered node or pod, shown while its cell is too small for text. */
export function SpotCard({ ground, view }: { readonly ground: Ground; readonly view: LargeClusterViewStore }) {
  const selected = useStore(useAppStore().selection, (state) => state.selected?.key);
  const spot = useStore(view, (state) => (state.frame ? null : state.hovered));
  const zoom = useStore(view, (state) => state.zoom);
  const { t } = useTexts('stage');
  const { flowToScreenPosition } = useReactFlow();
  useStore(ground.largeCluster.changes);
  const cell = spot && ground.rectOf(spot.node, zoom);
  if (!spot || !cell || ground.rack.pitch.width * zoom > TELLING_CELL) return null;
  const at = flowToScreenPosition({ x: cell.x + cell.width, y: cell.y });
  const left = at.x > window.innerWidth - 520;
  const from = left ? flowToScreenPosition(cell) : at;
  return (
    <div
      className={`card card--floating spot-card ${left ? 'spot-card--left' : ''}`}
      style={{ left: from.x, top: from.y }}
    >
      <NodeWords ground={ground} spot={spot} />
      {selected === `nodes/${spot.node}` && <p className="spot-card__hint">{t('fleet.dragHint')}</p>}
    </div>
  );
}

function NodeWords({ ground, spot }: { readonly ground: Ground; readonly spot: Spot }) {
  const { t } = useTexts('stage');
  const index = ground.largeCluster.indexOf(spot.node);
  if (index === undefined) return null;
  const state = ground.largeCluster.state[index]!;
  const { readiness, off, cpu, memory, pods } = ground.largeCluster.nodeNow(index);
  const requested = { cpu: Math.round(cpu * 100), memory: Math.round(memory * 100) };
  const mood = moodOf(state);
  const words = {
    well: t('ready'),
    joining: t('booting'),
    cordoned: t('cordoned'),
    notReady: t('notReady'),
    lost: t(off ? 'fleet.off' : 'fleet.lost'),
  };
  return (
    <>
      <p className="spot-card__head">
        <b className="mono">{spot.node}</b>
        <span className={`dot tone--${toneOfMood[mood]}`}>{words[mood]}</span>
      </p>
      {mood === 'lost' && (
        <p>
          {t('failure.believes')} <b>{t(readiness === nodeBits.ready ? 'ready' : 'notReady')}</b>
        </p>
      )}
      <p>
        {t('pods', { count: pods })} · {t('fleet.asked', requested)}
      </p>
      {spot.pod !== undefined && <PodWords ground={ground} slot={spot.pod} lost={isLostState(state)} />}
    </>
  );
}

function PodWords({ ground, slot, lost }: { readonly ground: Ground; readonly slot: number; readonly lost: boolean }) {
  const code = ground.largeCluster.codeOf(slot);
  if (code === 0) return null;
  const key = ground.largeCluster.podKey(slot);
  const tone = lost ? 'lost' : toneOfCode[code]!;
  return (
    <p className={`spot-card__pod dot tone--${tone}`}>
      <Glyph tone={tone} />
      <span className="mono">{key.slice(key.lastIndexOf('/') + 1)}</span>
    </p>
  );
}
