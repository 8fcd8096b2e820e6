import { type CSSProperties, type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { MINUTE_US } from '../../../protocol/time.ts';
import { useTexts } from '../../i18n/index.ts';
import { OpenView } from '../../kit/components/OpenView.tsx';
import { store } from '../../state/index.ts';
import { Select } from '../../ui/index.ts';
import type { Samples } from './samples.ts';
import { AutoscalerTile, type Span, UsageTile, UsersTile } from './Tiles.tsx';
import { useSamples } from './useSamples.ts';
import '../tools.css';
import './metrics.css';

const MINUTES = [5, 15, 60] as const;
/** Only the pods with the highest usage are shown. Others can be found with the filter. */
const MOST_PODS = 24;
const AUTOSCALERS = 'horizontalpodautoscalers';

/** Charts node and pod usage and request outcomes up to the displayed time. */
export function MetricsPanel() {
  const { t } = useTexts('metrics');
  const { samples, toUs } = useSamples();
  const [minutes, setMinutes] = useState<number>(15);
  const [text, setText] = useState('');
  const measures = useStore(store().playback, ({ topology }) => topology?.metrics === true);
  const span: Span = { fromUs: Math.max(0, toUs - minutes * MINUTE_US), toUs };
  const names = namesAt(samples, toUs, text);
  return (
    <div className="metrics">
      <div className="tools">
        <input
          type="search"
          className="tools__search"
          aria-label={t('filter')}
          placeholder={t('filterHint')}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <Select
          label={t('window')}
          value={String(minutes)}
          onChange={(value) => setMinutes(Number(value))}
          options={MINUTES.map((value) => ({ value: String(value), label: t('minutes', { value }) }))}
        />
        <OpenView name="capacity" />
        <Legend />
      </div>
      <div className="metrics__scroll" tabIndex={0} role="group" aria-label={t('title')}>
        {!measures && <p className="soft">{t('noServer')}</p>}
        {measures && names.nodes.length + names.pods.length === 0 && (
          <p className="soft">{t(text === '' ? 'empty' : 'nothingFound')}</p>
        )}
        <Charts samples={samples} names={names} span={span} />
      </div>
    </div>
  );
}

/** The names of the items to chart. */
interface Names {
  readonly streams: readonly string[];
  readonly autoscalers: readonly string[];
  readonly nodes: readonly string[];
  readonly pods: readonly string[];
}

function namesAt({ scrapes, streams }: Samples, toUs: number, text: string): Names {
  const last = scrapes.findLast(({ atUs }) => atUs <= toUs);
  const fits = (name: string): boolean => name.toLowerCase().includes(text.trim().toLowerCase());
  const begun = (lists: ReadonlyMap<string, readonly { readonly atUs: number }[]>): string[] =>
    [...lists].filter(([name, list]) => fits(name) && list[0]!.atUs <= toUs).map(([name]) => name);
  return {
    streams: begun(streams),
    autoscalers: store()
      .world.byResource.keys(AUTOSCALERS)
      .map((key) => key.slice(AUTOSCALERS.length + 1))
      .filter(fits),
    nodes: [...(last?.nodes.keys() ?? [])].filter(fits).sort(byNumber),
    pods: [...(last?.pods.keys() ?? [])].filter(fits).slice(0, MOST_PODS),
  };
}

const collator = new Intl.Collator('en', { numeric: true });
const byNumber = (a: string, b: string): number => collator.compare(a, b);

function Charts({ samples, names, span }: { readonly samples: Samples; readonly names: Names; readonly span: Span }) {
  const { t } = useTexts('metrics');
  return (
    <div className="metrics__groups">
      <Group title={t('users')}>
        {names.streams.map((name) => (
          <UsersTile key={name} name={name} seconds={samples.streams.get(name)!} {...span} />
        ))}
      </Group>
      <Group title={t('autoscalers')}>
        {names.autoscalers.map((name) => (
          <AutoscalerTile key={name} name={name} />
        ))}
      </Group>
      <Group title={t('nodes')}>
        {names.nodes.map((name) => (
          <UsageTile key={name} kind="nodes" name={name} scrapes={samples.scrapes} {...span} />
        ))}
      </Group>
      <Group title={t('pods')}>
        {names.pods.map((name) => (
          <UsageTile key={name} kind="pods" name={name} scrapes={samples.scrapes} {...span} />
        ))}
      </Group>
    </div>
  );
}

function Group({ title, children }: { readonly title: string; readonly children: readonly ReactNode[] }) {
  if (children.length === 0) return null;
  return (
    <section className="metrics__group" style={{ '--tiles': children.length } as CSSProperties}>
      <h3>{title}</h3>
      <ul>{children}</ul>
    </section>
  );
}

/** Hidden from screen readers, because the numbers give the same information. */
function Legend() {
  const { t } = useTexts('metrics');
  return (
    <p className="metrics__legend" aria-hidden="true">
      <i className="key key--use" /> {t('legend.used')} <i className="key key--request" /> {t('legend.request')}{' '}
      <i className="key key--limit" /> {t('legend.limit')}
    </p>
  );
}
