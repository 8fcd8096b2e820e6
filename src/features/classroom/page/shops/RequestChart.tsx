import type { ShopsMoment, ShopsView } from '../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { JUDGED_SECONDS, ROUNDS } from '../../logic/shops/rounds.ts';
import { elapsedSeconds } from './status.ts';

interface RequestChartProps {
  readonly shops: ShopsView;
  readonly id: string;
  readonly history: readonly ShopsMoment[];
}

/** The share of a shop's requests that were answered and that failed, during the whole failure. */
export function RequestChart({ shops, id, history }: RequestChartProps) {
  const { t } = useTexts('shops');
  const { seconds } = ROUNDS[shops.round];
  const points = history.flatMap(({ atUs, shops: { [id]: shop } }) =>
    shop ? [{ ...shop, at: (atUs - history[0]!.atUs) / SECOND_US }] : [],
  );
  if (points.length < 2 || points[0]!.health === 'starting' || points[0]!.at > 0) return null;
  const { answered, failed } = shops.moment.shops[id] ?? points[0]!;
  const elapsed = elapsedSeconds(shops);
  return (
    <figure className="shop-chart">
      <figcaption>
        {t('chart.title')} <span className="shop-chart__answered">{t('chart.answered', { count: answered })}</span>{' '}
        <span className="shop-chart__failed">{t('chart.failed', { count: failed })}</span>
      </figcaption>
      <svg viewBox={`0 0 ${seconds} 1`} preserveAspectRatio="none" aria-hidden="true">
        {points.slice(1).map((point, index) => {
          const before = points[index]!;
          const [good, bad] = [point.answered - before.answered, point.failed - before.failed];
          const bar = { x: before.at, width: (point.at - before.at) * 0.85 };
          const share = bad / (good + bad);
          return (
            good + bad > 0 && (
              <g key={index} opacity={before.at < elapsed ? 1 : 0.2}>
                <rect {...bar} className="shop-chart__answered" height={1 - share} />
                <rect {...bar} className="shop-chart__failed" y={1 - share} height={share} />
              </g>
            )
          );
        })}
      </svg>
      <p style={{ gridTemplateColumns: `${seconds - JUDGED_SECONDS}fr minmax(0, ${JUDGED_SECONDS}fr)` }}>
        <span>{t(`rounds.${shops.round}.begins`)}</span>
        <span>{t('chart.judged', { from: seconds - JUDGED_SECONDS, to: seconds })}</span>
      </p>
    </figure>
  );
}
