import {
  groupsOf,
  IMPLIED_VERSION,
  kubernetesVersions,
  type NodeGroup,
  versionNamed,
} from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { Button, Icon, Select } from '../../ui/index.ts';
import { ControlPlaneFields } from './ControlPlaneFields.tsx';
import { shown, type ScenarioDraft } from './scenario-draft.ts';
import { Field } from '../../ui/Field.tsx';
import { GroupFields } from './GroupFields.tsx';
import { RunningFields } from './RunningFields.tsx';
import { TimingFields } from './TimingFields.tsx';
import type { Scenario } from './useScenario.ts';

/** Returns the scenario's node groups. A plain node count is treated as one group. */
function groupsIn({ nodes }: ScenarioDraft, scenario: Scenario): readonly NodeGroup[] {
  if (Array.isArray(nodes))
    return nodes.map((group: unknown) =>
      typeof group === 'object' && group !== null ? (group as NodeGroup) : { name: shown(group), cpu: '', memory: '' },
    );
  return scenario.session
    ? groupsOf(scenario.session.topology.nodes)
    : [{ name: 'node', count: nodes as number, cpu: '4', memory: '8Gi' }];
}

/** Edits the scenario text as a form. Fields that the form doesn't know are preserved. */
export function ClusterForm({ scenario }: { readonly scenario: Scenario }) {
  const { t } = useTexts('topology');
  const written = (
    typeof scenario.value === 'object' && scenario.value !== null ? scenario.value : {}
  ) as ScenarioDraft;
  const groups = groupsIn(written, scenario);
  const nodesProblem = scenario.refusal?.field === 'nodes' ? scenario.problemAt('nodes') : undefined;
  const add = (): void =>
    scenario.set(['nodes', groups.length], {
      name: freeName(groups),
      count: 1,
      zones: ['zone-a'],
      cpu: '4',
      memory: '8Gi',
    });
  return (
    <div className="build__form">
      <div className="build__row">
        <Field
          label={t('name')}
          value={shown(written.name)}
          problem={scenario.problemAt('name')}
          onChange={(text) => scenario.set(['name'], text || undefined)}
        />
        <Field
          label={t('seed')}
          usual={t('seedUsual')}
          mono
          value={shown(written.seed)}
          problem={scenario.problemAt('seed')}
          onChange={(text) => scenario.set(['seed'], text || undefined)}
        />
      </div>
      <VersionField scenario={scenario} written={written} />
      <section className="build__part" aria-label={t('nodes')}>
        <h3 className="build__title">{t('nodes')}</h3>
        {nodesProblem !== undefined && <p className="field__problem">{nodesProblem}</p>}
        {groups.map((group, index) => (
          <GroupFields key={index} scenario={scenario} group={group} index={index} only={groups.length === 1} />
        ))}
        <Button look="quiet" onClick={add}>
          <Icon name="plus" />
          {t('addGroup')}
        </Button>
      </section>
      <ControlPlaneFields scenario={scenario} written={written} />
      <RunningFields scenario={scenario} />
      <TimingFields scenario={scenario} />
    </div>
  );
}

function VersionField({ scenario, written }: { readonly scenario: Scenario; readonly written: ScenarioDraft }) {
  const { t } = useTexts('topology');
  return (
    <div className="build__choice">
      <span aria-hidden="true">{t('kubernetesVersion')}</span>
      <Select
        label={t('kubernetesVersion')}
        value={versionNamed(written.kubernetesVersion ?? IMPLIED_VERSION) ?? ''}
        placeholder={shown(written.kubernetesVersion)}
        options={kubernetesVersions.toReversed().map((value) => ({ value, label: `v${value}` }))}
        onChange={(version) => scenario.set(['kubernetesVersion'], version)}
      />
    </div>
  );
}

function freeName(groups: readonly NodeGroup[]): string {
  for (let i = 1; ; i++)
    if (!groups.some(({ name }) => name === (i === 1 ? 'worker' : `worker${i}`)))
      return i === 1 ? 'worker' : `worker${i}`;
}
