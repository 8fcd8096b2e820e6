import { useStore } from 'zustand';
import { podCodes } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { Glyph, type Tone } from '../../ui/index.ts';
import type { Ground } from './scene.ts';

const groups: readonly {
  readonly id: 'ready' | 'unready' | 'failing' | 'ending';
  readonly tone: Tone;
  readonly codes: readonly number[];
}[] = [
  { id: 'ready', tone: 'ok', codes: [podCodes.ready] },
  { id: 'unready', tone: 'wait', codes: [podCodes.pending, podCodes.creating, podCodes.notReady] },
  { id: 'failing', tone: 'bad', codes: [podCodes.failing, podCodes.failed] },
  { id: 'ending', tone: 'done', codes: [podCodes.succeeded, podCodes.terminating] },
];

/** Explains the pod colors, with a count for each. When zoomed out, pods are too small to have shapes. */
export function Legend({ ground }: { readonly ground: Ground }) {
  const { t } = useTexts('stage');
  useStore(ground.largeCluster.changes);
  const { tally } = ground.largeCluster.seats;
  return (
    <section className="card fleet-legend" aria-label={t('fleet.legend')}>
      {groups.map(({ id, tone, codes }) => {
        const count = codes.reduce((sum, code) => sum + tally[code]!, 0);
        return (
          <span
            key={id}
            className={`fleet-legend__item tone--${tone} ${count === 0 ? 'fleet-legend__item--none' : ''}`}
          >
            <Glyph tone={tone} />
            <b>{count.toLocaleString('en')}</b> <span className="fleet-legend__word">{t(`fleet.pods.${id}`)}</span>
          </span>
        );
      })}
      <span className="fleet-legend__item fleet-legend__node">
        <i className="fleet-legend__hatch tone--bad" />
        <span className="fleet-legend__word">{t('fleet.notReady')}</span>
      </span>
      <span className="fleet-legend__item fleet-legend__node">
        <i className="fleet-legend__hatch tone--lost" />
        <span className="fleet-legend__word">{t('fleet.lost')}</span>
      </span>
    </section>
  );
}
