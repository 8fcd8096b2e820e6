import { useTexts } from '../../../../app/i18n/index.ts';
import { FileButton } from '../../../../app/ui/FileButton.tsx';
import { Button } from '../../../../app/ui/index.ts';
import { Command, DUMP_COMMAND, HELM_COMMAND, LIMITS } from '../Command.tsx';
import { exampleItems } from './FilesMenu.tsx';
import { openFiles } from './open-files.ts';

/** Takes the verdict's place while the editor is empty. */
export function Welcome() {
  const { t } = useTexts('ownYaml');
  const { t: tImport } = useTexts('importing');
  return (
    <div className="own-yaml__welcome" data-scrolls>
      <h2>{t('examples.invitation')}</h2>
      <div className="own-yaml__buttons">
        {exampleItems(t).map(({ id, label, onSelect }) => (
          <Button key={id} onClick={onSelect}>
            {label}
          </Button>
        ))}
      </div>
      <p>{tImport('drop')}</p>
      <div className="own-yaml__buttons">
        <FileButton label={tImport('chooseFiles')} onFiles={(files) => void openFiles(files)} />
        <FileButton label={tImport('chooseFolder')} folder onFiles={(files) => void openFiles(files)} />
      </div>
      <p className="import__note">{t('privacy')}</p>
      <details>
        <summary>{t('otherSources')}</summary>
        <Command label={tImport('helm')} line={HELM_COMMAND} />
        <Command label={tImport('dump')} line={DUMP_COMMAND} />
        <p className="import__note">{tImport('limits', LIMITS)}</p>
      </details>
    </div>
  );
}
