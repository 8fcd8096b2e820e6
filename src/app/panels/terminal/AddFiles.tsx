import { useTexts } from '../../i18n/index.ts';
import { setPage } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';

/** Opens the dialog that copies a folder or files to the home directory. */
export function AddFiles() {
  const { t } = useTexts('terminal');
  return (
    <Button look="quiet" className="shells__add-files" onClick={() => setPage({ dialog: 'files' })}>
      {t('addFiles')}
    </Button>
  );
}
