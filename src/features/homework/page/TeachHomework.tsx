import { ClipboardCheck } from 'lucide-react';
import { useTexts } from '../../../app/i18n/index.ts';
import { TeachSection } from '../../../app/shell/teach/TeachSection.tsx';
import { Button } from '../../../app/ui/index.ts';
import { openHomework } from './open.ts';

export function TeachHomework() {
  const { t } = useTexts('homeworkMenu');
  return (
    <TeachSection icon={<ClipboardCheck />} title={t('homework')} text={t('about')}>
      {(['handOut', 'grade'] as const).map((view) => (
        <Button key={view} aria-haspopup="dialog" onClick={() => openHomework({ view })}>
          {t(`tabs.${view}`)}
        </Button>
      ))}
    </TeachSection>
  );
}
