import { useTexts } from '../../../app/i18n/index.ts';
import { startPreset } from '../../../app/shell/cluster-editor/start-preset.ts';
import { Button } from '../../../app/ui/index.ts';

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

/** Tells a student in the shared cluster where the things that they build go. */
export const BuildHint = () => <p className="rail__hint">{useTexts('classroom').t('build')}</p>;
