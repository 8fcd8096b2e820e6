import { useState } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import { Check } from '../../../../app/ui/Check.tsx';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button } from '../../../../app/ui/index.ts';
import type { ImportSummary } from '../../logic/types.ts';
import { AppFindings } from '../AppFindings.tsx';
import { type Choices, invalidFields } from '../choices.ts';
import { Options } from '../Options.tsx';
import { runFiles, runState } from './run.ts';

/** The nodes and the stand-ins of the next run, and how the last one was set up. */
export function RunOptions({ summary, onClose }: { readonly summary: ImportSummary; readonly onClose: () => void }) {
  const { t } = useTexts('ownYaml');
  const [choices, setChoices] = useState(runState.getState().choices);
  const change = (changes: Partial<Choices>): void => setChoices({ ...choices, ...changes });
  const { chosenStandIns: chosen = [], standIns = false } = choices;
  const { app } = summary;
  const known = [
    ...(app?.simulated ?? []),
    ...(app?.standIns ?? []).flatMap(({ image, reason }) => (reason === 'chosen' ? image : [])),
  ];
  return (
    <Dialog open onClose={onClose} title={t('options')} className="import">
      <div className="import__body">
        <Options summary={summary} choices={{ ...choices, standIns }} onChange={change} isApp />
        {!standIns &&
          known.map((image) => (
            <Check
              key={image}
              label={t('standInFor', { image })}
              checked={chosen.includes(image)}
              onChange={(isOn) =>
                change({ chosenStandIns: isOn ? [...chosen, image] : chosen.filter((one) => one !== image) })
              }
            />
          ))}
        <p className="import__note">{t('lastRun', { version: summary.kubernetesVersion })}</p>
        {app && (
          <div className="card">
            <AppFindings app={app} />
          </div>
        )}
      </div>
      <div className="dialog__buttons">
        <Button
          look="primary"
          disabled={invalidFields(choices).length > 0}
          onClick={() => (onClose(), runFiles(choices))}
        >
          {t('runAgain')}
        </Button>
        <Button onClick={onClose}>{t('cancel')}</Button>
      </div>
    </Dialog>
  );
}
