import type { NodeSpec } from '../../../protocol/index.ts';
import { milliValue, value } from '../../../simulation/apimachinery/quantity.ts';
import { useTexts } from '../../i18n/index.ts';
import type { Scenario } from './useScenario.ts';

const GIB = 1_073_741_824;
const sum = (nodes: readonly NodeSpec[], amount: (node: NodeSpec) => number): number =>
  nodes.reduce((total, node) => total + amount(node), 0);

/** Summarizes the cluster to be built, or shows why the scenario is invalid. */
export function Summary({ scenario: { session, refusal, problemAt } }: { readonly scenario: Scenario }) {
  const { t } = useTexts('topology');
  if (!session)
    return (
      <p className="build__summary field__problem" role="status">
        {refusal && t('elsewhere', { field: refusal.field, problem: problemAt(refusal.field) ?? '' })}
      </p>
    );
  const { nodes } = session.topology;
  const gpus = sum(nodes, ({ extended }) => extended?.['nvidia.com/gpu'] ?? 0);
  const zones = new Set(nodes.map(({ zone }) => zone)).size;
  const number = (value: number): string => Math.round(value).toLocaleString('en-US');
  return (
    <p className="build__summary" role="status">
      {t('summary', {
        count: nodes.length,
        cpu: number(sum(nodes, ({ cpu }) => milliValue(cpu)) / 1_000),
        memory: number(sum(nodes, ({ memory }) => value(memory)) / GIB),
      })}
      {gpus > 0 && ` · ${t('summaryGpus', { count: gpus })}`}
      {` · ${t('summaryZones', { count: zones })}`}
    </p>
  );
}
