import { useTexts } from '../i18n/index.ts';
import { store } from '../state/index.ts';
import { Button } from '../ui/index.ts';

/** Stands in for a part of the page that would reveal or repair the problem of an unsolved challenge. */
export function HiddenInChallenge({ control = 'view' }: { readonly control?: 'view' | 'faults' }) {
  const { t } = useTexts('notices');
  return (
    <div className="empty-view">
      <p>{t(`challenge.${store().concealment.reasonFor(control)}`)}</p>
      <Button onClick={() => store().offerLine()}>{t('challenge.terminal')}</Button>
    </div>
  );
}
