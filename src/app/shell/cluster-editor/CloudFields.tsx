import { autoscaledNodes } from '../../../protocol/scenarios/topology.ts';
import { MAX_DETAILED_NODES } from '../../../protocol/records/fleet.ts';
import { useTexts } from '../../i18n/index.ts';
import { Check } from '../../ui/Check.tsx';
import { Field, numberFrom } from '../../ui/Field.tsx';
import type { Scenario } from './useScenario.ts';
import { shown, type ScenarioDraft } from './scenario-draft.ts';

interface Props {
  readonly scenario: Scenario;
  readonly written: ScenarioDraft;
}

/** Fields for running in a cloud and for the autoscaler's minimum and maximum node counts. */
export function CloudFields({ scenario, written: { cloud, autoscaler } }: Props) {
  const { t } = useTexts('topology');
  const setCloud = (hasCloud: boolean): void => {
    // The autoscaler needs a cloud to create machines. Without one, the scenario is invalid.
    if (!hasCloud && autoscaler !== undefined) scenario.set(['autoscaler'], undefined);
    scenario.set(['cloud'], hasCloud || undefined);
  };
  const setAutoscaler = (scales: boolean): void => {
    const count = autoscaledNodes(scenario.session?.topology.nodes ?? []).length || 1;
    const bounds = { min: count, max: Math.min(MAX_DETAILED_NODES, Math.max(10, 2 * count)) };
    scenario.set(['autoscaler'], scales ? bounds : undefined);
  };
  return (
    <>
      <Check label={t('cloud')} checked={cloud === true} onChange={setCloud} />
      {cloud === true && <Check label={t('autoscaler')} checked={autoscaler !== undefined} onChange={setAutoscaler} />}
      {cloud === true && autoscaler !== undefined && (
        <div className="build__row">
          {(['min', 'max'] as const).map((bound) => (
            <Field
              key={bound}
              label={t(`autoscalerBounds.${bound}`)}
              unit=""
              value={shown(autoscaler?.[bound])}
              problem={scenario.problemAt(`autoscaler.${bound}`)}
              onChange={(typed) => scenario.set(['autoscaler', bound], numberFrom(typed))}
            />
          ))}
        </div>
      )}
    </>
  );
}
