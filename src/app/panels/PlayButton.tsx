import { useTexts } from '../i18n/index.ts';
import { store, useLocked } from '../state/index.ts';
import { Button, Icon } from '../ui/index.ts';

/** Starts the clock for a command that is waiting for it. A student reads who can start it instead. */
export function PlayButton({ label }: { readonly label: string }) {
  const { t } = useTexts('notices');
  if (useLocked()) return <span>{t('teacher.clock')}</span>;
  return (
    <Button look="primary" onClick={() => store().clock({ type: 'play' })}>
      <Icon name="play" size={14} />
      {label}
    </Button>
  );
}
