import { useTexts } from '../../../app/i18n/index.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import { openDrill } from './open.ts';
import './drill-button.css';

/** Offers the drill in the Break panel. */
export function DrillButton() {
  const { t } = useTexts('drillMenu');
  return (
    <p className="rail__hint rail__drill">
      <Button aria-description={t('effect')} onClick={openDrill}>
        <Icon name="list" />
        {t('run')}
      </Button>
      <span data-text={t('effect')} />
    </p>
  );
}
