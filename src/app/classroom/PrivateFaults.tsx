import { useTexts } from '../i18n/index.ts';
import { startPreset } from '../shell/cluster-editor/start-preset.ts';
import { Button } from '../ui/index.ts';

/** Takes the place of the Break panel for a student in the shared cluster. */
export function PrivateFaults() {
  const { t } = useTexts('classroom');
  return (
    <>
      <p className="rail__hint">{t('faults.text')}</p>
      <Button onClick={() => startPreset('shop')}>{t('faults.start')}</Button>
    </>
  );
}
