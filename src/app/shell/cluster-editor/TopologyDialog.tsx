import { useState } from 'react';
import { emptyCluster, type SessionFile } from '../../../protocol/index.ts';
import { translate, useTexts } from '../../i18n/index.ts';
import { EarlierDrafts } from '../../panels/editor/EarlierDrafts.tsx';
import { YamlEditor } from '../../panels/editor/YamlEditor.tsx';
import { store } from '../../state/index.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { Button, Select, Tabs } from '../../ui/index.ts';
import { ClusterForm } from './ClusterForm.tsx';
import { presetIds, presetOf, type PresetId } from './presets.ts';
import { textOf } from './scenario-text.ts';
import { Summary } from './Summary.tsx';
import { scenarioDraft, useScenario, type Scenario } from './useScenario.ts';
import './topology.css';

export interface TopologyDialogProps {
  /** On a narrow screen, only the form or the text is shown at a time. */
  readonly narrow: boolean;
  readonly onClose: () => void;
  readonly onSave: (name: string, text: string) => void;
}

const presentText = (): string => textOf(store().playback.getState().topology ?? emptyCluster);

/** Once the cluster is running, its session holds the design. Until then the user may cancel, and needs the text. */
function releaseDraftOnArrival(seed: string): void {
  const { text } = scenarioDraft;
  const stop = store().topology.subscribe(() => {
    stop();
    if (store().playback.getState().seed === seed) scenarioDraft.markAsExample(text);
  });
}

/** The cluster editor. It shows one scenario both as a form and as YAML. */
export function TopologyDialog({ narrow, onClose, onSave }: TopologyDialogProps) {
  const { t } = useTexts('topology');
  const [seed] = useState(() => String(Math.floor(Math.random() * 1e9)));
  const scenario = useScenario(presentText, seed);
  const start = (session: SessionFile | undefined): void => {
    if (!session) return;
    store().start(session, 'custom');
    releaseDraftOnArrival(session.seed);
    onClose();
  };
  return (
    <Dialog open onClose={onClose} title={t('title')} text={t('text')} className="build">
      <Beginning onPick={(text) => scenarioDraft.replace(text, 'example')} />
      {narrow ? <OneOfTwo scenario={scenario} onStart={start} /> : <Both scenario={scenario} onStart={start} />}
      <div className="build__foot">
        <Summary scenario={scenario} />
        <EarlierDrafts draft={scenarioDraft} />
        <Button onClick={() => onSave('kubeglass-cluster.yaml', scenario.text)}>{t('save')}</Button>
        <Button onClick={onClose}>{t('close')}</Button>
        <Button
          look="primary"
          disabled={!scenario.session}
          title={t('startHint')}
          onClick={() => start(scenario.session)}
        >
          {t('start')}
        </Button>
      </div>
    </Dialog>
  );
}

function Beginning({ onPick }: { readonly onPick: (text: string) => void }) {
  const { t } = useTexts('topology');
  const options = [
    { value: 'current', label: t('current') },
    ...presetIds.map((id) => ({ value: id, label: translate('shell')(`clusterNames.presets.${id}`) })),
  ];
  const pick = (id: string): void => onPick(id === 'current' ? presentText() : textOf(presetOf(id as PresetId)));
  return (
    <div className="build__begin">
      <span aria-hidden="true">{t('begin')}</span>
      <Select label={t('begin')} value="" placeholder={t('beginHint')} options={options} onChange={pick} />
    </div>
  );
}

interface ViewProps {
  readonly scenario: Scenario;
  readonly onStart: (session: SessionFile | undefined) => void;
}

function Form({ scenario }: Pick<ViewProps, 'scenario'>) {
  const { t } = useTexts('topology');
  if (scenario.broken !== undefined)
    return (
      <p className="card--well tone--bad build__broken" role="alert">
        {t('broken', { message: scenario.broken.replace(/\.$/, '') })}
      </p>
    );
  return <ClusterForm scenario={scenario} />;
}

function Text({ scenario, onStart }: ViewProps) {
  const { t } = useTexts('topology');
  return (
    <div className="card build__text">
      <YamlEditor
        label={t('yaml')}
        text={scenario.text}
        problems={scenario.problems}
        onChange={scenario.write}
        onSubmit={() => onStart(scenario.session)}
      />
    </div>
  );
}

function Both({ scenario, onStart }: ViewProps) {
  return (
    <div className="build__both">
      <Form scenario={scenario} />
      <Text scenario={scenario} onStart={onStart} />
    </div>
  );
}

function OneOfTwo({ scenario, onStart }: ViewProps) {
  const { t } = useTexts('topology');
  const [view, setView] = useState('form');
  const tabs = [
    { id: 'form', label: t('form') },
    { id: 'yaml', label: t('yaml') },
  ];
  return (
    <Tabs tabs={tabs} value={view} onChange={setView} label={t('title')} className="build__tabs">
      {view === 'form' ? <Form scenario={scenario} /> : <Text scenario={scenario} onStart={onStart} />}
    </Tabs>
  );
}
