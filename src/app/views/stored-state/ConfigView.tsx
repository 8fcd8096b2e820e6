import { useMemo, useState, type FormEvent } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { kubectl } from '../../kit/gestures/actions.ts';
import { Button, Select } from '../../ui/index.ts';
import { Controls, EmptyNamespace, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { CONFIG_EXAMPLE, patchCommand, restartCommand } from './commands.ts';
import { configFacts, configKeys, type ConfigFacts } from './config-facts.ts';
import { ExampleButton, ObjectSelect } from './DataControls.tsx';
import { configFigure } from './draw-config.ts';
import { encodingFigure } from './draw-encoding.ts';
import { useDataSnapshot } from './useDataSnapshot.ts';
import './stored-state.css';

/** Sets one of a ConfigMap's keys. */
function ValueForm({ facts }: { readonly facts: ConfigFacts }) {
  const { t } = useTexts('dataView');
  const names = facts.entries.map(({ name }) => name).sort();
  const [chosen, setChosen] = useState<string>();
  const [value, setValue] = useState('');
  const name = chosen ?? names[0];
  if (name === undefined) return null;
  const label = t('config.newValue', { name });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    kubectl(patchCommand(facts, name, value));
    setValue('');
  };
  const options = names.map((one) => ({ value: one, label: one }));
  return (
    <form className="value-form" onSubmit={submit}>
      {names.length > 1 && (
        <Select
          className="view-bar__subject"
          label={t('config.key')}
          value={name}
          options={options}
          onChange={setChosen}
        />
      )}
      <input
        aria-label={label}
        placeholder={t('config.placeholder')}
        autoCapitalize="off"
        spellCheck={false}
        value={value}
        onChange={({ target }) => setValue(target.value)}
      />
      <Button type="submit" disabled={value === ''}>
        {t('config.set')}
      </Button>
    </form>
  );
}

/** A ConfigMap's or Secret's current values, beside the values that each pod holds. */
export function ConfigView({ room }: ViewProps) {
  const { t } = useTexts('dataView');
  const snapshot = useDataSnapshot('config');
  const { world } = snapshot;
  const facts = useMemo(() => configFacts(snapshot), [snapshot]);
  const figure = useMemo(
    () => facts && (encodingFigure(facts, snapshot) ?? configFigure(facts, snapshot.world)),
    [facts, snapshot],
  );
  if (!facts || !figure)
    return (
      <EmptyNamespace text={t('config.empty')}>
        <ExampleButton label={t('config.create')} manifest={CONFIG_EXAMPLE} />
      </EmptyNamespace>
    );
  const restart = restartCommand(world, facts);
  return (
    <>
      <Controls>
        <ObjectSelect label={t('config.subject')} value={facts.key} keys={configKeys(world)} />
        {facts.kind === 'ConfigMap' && <ValueForm key={facts.key} facts={facts} />}
        {restart && <Button onClick={() => kubectl(restart)}>{t('config.restart')}</Button>}
      </Controls>
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
