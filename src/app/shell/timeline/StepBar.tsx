import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';

/** Says which step's moment the stage shows, and leads back. */
export function StepBar() {
  const { t } = useTexts('timeline');
  const moment = useStore(store().highlight, (state) => state.moment);
  if (!moment) return null;
  const { number, count: total } = moment;
  return (
    <p className="step-bar" title={t('stepKeys')}>
      <span role="status">{t('stepOf', { number, total })}</span>
      <Button look="quiet" aria-keyshortcuts="Escape" onClick={() => store().toPresent()}>
        {t('present')}
      </Button>
    </p>
  );
}
