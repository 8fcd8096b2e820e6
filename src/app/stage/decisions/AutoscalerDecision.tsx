import { useTexts } from '../../i18n/index.ts';
import { classNames } from '../../ui/class-names.ts';
import type { Size } from '../../kit/look/geometry.ts';
import { amountsOf, phaseOf } from '../../kit/steps/autoscaling.ts';
import { phraseWidth } from './body.tsx';
import type { Autoscaling } from './useAutoscaling.ts';
import './autoscaler.css';

/** What an autoscaler measured, as a bar with a mark at its target, and what it decided. */
export function AutoscalerDecision({ name, reading, width, height }: Autoscaling & Size) {
  const { t } = useTexts('stage');
  const { measured, target, current: from, replicas: to, resource } = reading;
  const phase = phaseOf(reading);
  const values = { ...amountsOf(reading), name, from, to, metric: t(resource === 'cpu' ? 'cpu' : 'memory') };
  const fitting = (...texts: string[]): string =>
    texts.find((text) => phraseWidth(text, 12.5) <= width) ?? texts.at(-1)!;
  const [title, finding, action] = [t('hpa.title'), t('hpa.finding', values), t(`hpa.${phase}`, values)];
  const percent = (value: number): string => `${(100 * value) / Math.max(1.6 * target, 1.05 * measured)}%`;
  const label = `${title}: ${finding}. ${action}`;
  return (
    <div className="autoscaling" role="img" aria-label={label} title={label}>
      {height >= 60 && <span>{title}</span>}
      {height >= 40 && (
        <span>
          {fitting(t('hpa.measured', { finding }), finding, `${values.metric} ${values.measured}/${values.target}`)}
        </span>
      )}
      {height >= 24 && (
        <span
          className={classNames(
            'autoscaling__bar',
            (reading.recommended > from || measured > 1.1 * target) && 'autoscaling__bar--above',
          )}
        >
          <i style={{ width: percent(measured) }} />
          <i className="autoscaling__target" style={{ left: percent(target) }} />
        </span>
      )}
      <b>{fitting(action, from === to ? t('hpa.keeps', values) : `HPA: ${from} → ${to}`)}</b>
    </div>
  );
}
