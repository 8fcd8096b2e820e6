// Why an HPA has nothing to chart: utilization is usage divided by a request that the pods don't have.
import { conditionOf } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { across, CARD } from '../drawing/parts.ts';
import type { Lane, TimeChart } from '../drawing/time-chart.ts';
import type { Autoscaler } from './facts.ts';

/** The resource for which the HPA found no request. */
export const missingRequest = ({ record }: Autoscaler): string | undefined =>
  /missing request for (\w+)/.exec(conditionOf(record, 'ScalingActive')?.message ?? '')?.[1];

/** Draws the fraction with its empty denominator, in place of the curve. */
export function drawFraction(chart: TimeChart, resource: string, lane: Lane): void {
  const t = translate('history');
  const { sheet, left, right } = chart;
  const font = { size: right - left >= 400 ? 18 : 12, bold: true } as const;
  const [usage, request, result] = [
    t('fraction.usage', { resource }),
    t('fraction.request', { resource }),
    '= <unknown>',
  ];
  const bar = Math.max(sheet.widthOf(usage, font), sheet.widthOf(request, font)) + 12;
  const width = bar + sheet.widthOf(result, font) + 24;
  const [x, middle] = [Math.min((left + right - width) / 2, sheet.room.width - width), lane.y + lane.height / 2];
  const box = { x, y: middle - 37, width, height: 74 };
  const lift = font.size * 0.66;
  chart.claim(box);
  sheet.shape('box', box, CARD);
  sheet.text(usage, { ...font, x: x + 8 + bar / 2, y: middle - 17 - lift, align: 'center' });
  sheet.line(across(middle, x + 8, x + 8 + bar), { stroke: 'ink', strokeWidth: 2 });
  sheet.shape(
    'box',
    { x: x + 8, y: middle + 4, width: bar, height: 28 },
    { fill: 'wait-soft', stroke: 'wait', dashed: true },
  );
  sheet.text(request, { ...font, x: x + 8 + bar / 2, y: middle + 18 - lift, align: 'center', paint: 'wait' });
  sheet.text(result, { ...font, x: x + bar + 16, y: middle - lift });
}
