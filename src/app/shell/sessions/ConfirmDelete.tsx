import { useTexts } from '../../i18n/index.ts';
import { Button } from '../../ui/Button.tsx';

interface ConfirmDeleteProps {
  readonly name: string;
  readonly onDelete: () => void;
  readonly onKeep: () => void;
}

/** Asks, inside a row of the list, before its work is deleted for good. */
export function ConfirmDelete({ name, onDelete, onKeep }: ConfirmDeleteProps) {
  const { t } = useTexts('sessions');
  return (
    <div className="sessions__sure" role="alertdialog" aria-label={t('removeSure', { name })}>
      <span>{t('removeSure', { name })}</span>
      <Button look="danger" autoFocus onClick={onDelete}>
        {t('remove')}
      </Button>
      <Button onClick={onKeep}>{t('keep')}</Button>
    </div>
  );
}
