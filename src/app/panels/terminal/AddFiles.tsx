import { useTexts } from '../../i18n/index.ts';
import { navigate } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';

/** Opens the dialog that copies a folder or files to the home directory. */
export function AddFiles() {
  const { t } = useTexts('terminal');
  return (
    <Button look="quiet" className="shells__add-files" onClick={() => navigate({ dialog: 'files' })}>
      {t('addFiles')}
    </Button>
  );
}
