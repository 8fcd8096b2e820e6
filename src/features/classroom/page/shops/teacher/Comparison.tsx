import type { ShopEntry, ShopSettings, ShopsMoment, ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { Select } from '../../../../../app/ui/index.ts';
import { APPS, ROUNDS } from '../../../logic/shops/rounds.ts';
import { Reason, Status } from '../parts.tsx';
import { Placement } from '../Placement.tsx';
import { RequestChart } from '../RequestChart.tsx';
import { statusOf } from '../status.ts';
import { useShopNames, useShopOrder } from './ShopWall.tsx';

interface ComparisonProps {
  readonly shops: ShopsView;
  readonly history: readonly ShopsMoment[];
  readonly pair: readonly string[];
  readonly onChange: (pair: readonly string[]) => void;
}

/** Two shops side by side, with the settings that differ marked. */
export function Comparison({ shops, history, pair, onChange }: ComparisonProps) {
  const { t } = useTexts('shops');
  const nameOf = useShopNames();
  const all = useShopOrder(shops);
  const entries = pair.map((id) => all.find((entry) => entry.id === id) ?? all[0]!);
  const options = all.map((entry) => ({
    value: entry.id,
    label: pair.includes(entry.id) ? nameOf(entry) : `${nameOf(entry)} · ${t(`status.${statusOf(entry, shops)}`)}`,
  }));
  const hasTolerations = entries.some(({ setup }) => APPS.some((app) => setup?.tolerations?.[app] !== undefined));
  const valueOf = ({ setup }: ShopEntry, name: keyof ShopSettings): string => {
    const value = setup?.settings[name] ?? 0;
    return typeof value === 'boolean' ? t(value ? 'yes' : 'no') : `${value}${name === 'cpu' ? 'm' : ''}`;
  };
  return (
    <div className="shops-compare">
      {entries.map((entry, side) => (
        <section key={side} className="card" aria-label={nameOf(entry)}>
          <header>
            <Select
              label={t(side === 0 ? 'compare.left' : 'compare.right')}
              value={entry.id}
              options={options}
              onChange={(id) => onChange(pair.with(side, id))}
            />
            <Status status={statusOf(entry, shops)} />
          </header>
          <dl>
            {ROUNDS[shops.round].controls.map((name) => (
              <div
                key={name}
                className={
                  entries.some((other) => valueOf(other, name) !== valueOf(entry, name)) ? 'is-different' : undefined
                }
              >
                <dt>{t(`controls.${name}`)}</dt>
                <dd>{valueOf(entry, name)}</dd>
              </div>
            ))}
            {hasTolerations && (
              <div className="is-different shops-compare__wide">
                <dt>tolerationSeconds</dt>
                <dd>
                  {APPS.map((app) => `${app} ${entry.setup?.tolerations?.[app] ?? t('compare.default')}`).join(', ')}
                </dd>
              </div>
            )}
          </dl>
          <Placement shops={shops} id={entry.id} hasLabels />
          <RequestChart shops={shops} id={entry.id} history={history} />
          <p>
            <Reason entry={entry} shops={shops} />
          </p>
        </section>
      ))}
    </div>
  );
}
