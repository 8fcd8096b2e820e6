import type { NodeGroup } from '../../../protocol/index.ts';
import { GPU } from '../../../read-cluster/nodes.ts';
import { useTexts } from '../../i18n/index.ts';
import { Icon, IconButton } from '../../ui/index.ts';
import { Field, type FieldProps, numberFrom } from '../../ui/Field.tsx';
import { shown } from './scenario-draft.ts';
import type { Scenario } from './useScenario.ts';
import { labelsFrom, labelsText, taintsFrom, taintsText } from './field-text.ts';

const placesOf = ({ zones, zone }: NodeGroup): string => (Array.isArray(zones) ? zones.join(', ') : shown(zone));

/** Fields for a group of identical nodes. */
export function GroupFields({
  scenario,
  group,
  index,
  only,
}: {
  readonly scenario: Scenario;
  readonly group: NodeGroup;
  readonly index: number;
  readonly only: boolean;
}) {
  const { t } = useTexts('topology');
  const at = `nodes[${index}]`;
  const set = (name: keyof NodeGroup, value: unknown): void => {
    // An imported node's allocatable amount would override the new capacity.
    if (group.allocatable?.[name] !== undefined) scenario.set(['nodes', index, 'allocatable', name], undefined);
    scenario.set(['nodes', index, name], value);
  };
  const field = (name: keyof NodeGroup, label: string, usual?: string) => ({
    label,
    usual,
    value: shown(group[name]),
    problem: scenario.problemAt(`${at}.${name}`),
  });
  return (
    <fieldset className="card group">
      <legend className="visually-hidden">{t('group', { name: shown(group.name) })}</legend>
      <div className="group__fields">
        <Field {...field('name', t('groupName'))} mono onChange={(text) => set('name', text)} />
        <Field {...field('count', t('count'), '1')} unit="" onChange={(text) => set('count', numberFrom(text))} />
        <Field {...field('cpu', t('cpu'), '4')} onChange={(text) => set('cpu', text || undefined)} />
        <Field {...field('memory', t('memory'), '8Gi')} onChange={(text) => set('memory', text || undefined)} />
        <Field {...field('pods', t('pods'), '110')} unit="" onChange={(text) => set('pods', numberFrom(text))} />
        <Field
          label={t('gpus')}
          usual="0"
          unit=""
          value={shown(group.extended?.[GPU])}
          problem={scenario.problemAt(`${at}.extended`)}
          onChange={(text) => scenario.set(['nodes', index, 'extended', GPU], numberFrom(text))}
        />
        <Field {...field('disk', t('disk'), '100Gi')} onChange={(text) => set('disk', text || undefined)} />
        <Field
          {...field('runtime', t('runtime'), 'containerd')}
          mono
          onChange={(text) => set('runtime', text.trim() || undefined)}
        />
        <PlacementFields scenario={scenario} group={group} index={index} field={field} set={set} />
      </div>
      {!only && (
        <IconButton
          label={t('removeGroup')}
          className="group__remove"
          onClick={() => scenario.set(['nodes', index], undefined)}
        >
          <Icon name="trash" />
        </IconButton>
      )}
    </fieldset>
  );
}

interface PlacementProps {
  readonly scenario: Scenario;
  readonly group: NodeGroup;
  readonly index: number;
  readonly field: (name: keyof NodeGroup, label: string, usual?: string) => Pick<FieldProps, 'label' | 'value'>;
  readonly set: (name: keyof NodeGroup, value: unknown) => void;
}

/** Fields for the group's zones and for the settings that affect scheduling. */
function PlacementFields({ scenario, group, index, field, set }: PlacementProps) {
  const { t } = useTexts('topology');
  const at = `nodes[${index}]`;
  return (
    <>
      <Field
        label={t('zones')}
        usual="zone-a"
        mono
        wide
        value={placesOf(group)}
        problem={scenario.problemAt(`${at}.zones`) ?? scenario.problemAt(`${at}.zone`)}
        onChange={(text) => setZones(set, text)}
      />
      <Field
        {...field('labels', t('labels'), 'disk=ssd')}
        value={labelsText(group.labels)}
        mono
        wide
        onChange={(text) => set('labels', labelsFrom(text))}
      />
      <Field
        {...field('taints', t('taints'), 'dedicated=gpu:NoSchedule')}
        value={taintsText(group.taints)}
        mono
        wide
        onChange={(text) => set('taints', taintsFrom(text))}
      />
    </>
  );
}

/** `zones` replaces the single `zone` field of older scenarios. */
function setZones(set: (name: keyof NodeGroup, value: unknown) => void, text: string): void {
  const zones = text
    .split(',')
    .map((zone) => zone.trim())
    .filter((zone) => zone !== '');
  if (zones.length > 0) set('zone', undefined);
  set('zones', zones.length === 0 ? undefined : zones);
}
