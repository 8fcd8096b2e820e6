import { timingFields, type TimingField, type TimingName } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { Field, numberFrom } from '../../ui/Field.tsx';
import type { Scenario } from './useScenario.ts';

const names = Object.keys(timingFields) as TimingName[];
const components = [...new Set(names.map((name) => timingFields[name].component))];

/** All configurable timings, grouped by the component that uses them. */
export function TimingFields({ scenario }: { readonly scenario: Scenario }) {
  const { t } = useTexts('topology');
  const { timings } = (scenario.value ?? {}) as { readonly timings?: Readonly<Record<string, unknown>> };
  const changed = Object.keys(timings ?? {}).length;
  return (
    <details className="build__part" open={changed > 0 ? true : undefined}>
      <summary className="build__title">{t('timings')}</summary>
      <p className="build__hint">{t('timingsHint')}</p>
      {components.map((component) => (
        <section key={component}>
          <h4 className="build__component">{t(`components.${component}`)}</h4>
          <div className="build__timings">
            {names
              .filter((name) => timingFields[name].component === component)
              .map((name) => {
                const { unit, usual, flag }: TimingField = timingFields[name];
                return (
                  <div key={name} title={flag || name}>
                    <Field
                      label={t(`timing.${name}`)}
                      unit={unit}
                      usual={usual.toLocaleString('en-US')}
                      value={timings?.[name] === undefined ? '' : String(timings[name])}
                      problem={scenario.problemAt(`timings.${name}`)}
                      onChange={(text) => scenario.set(['timings', name], numberFrom(text))}
                    />
                  </div>
                );
              })}
          </div>
        </section>
      ))}
    </details>
  );
}
