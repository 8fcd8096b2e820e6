import { useState } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { TeachSection } from '../../../app/shell/teach/TeachSection.tsx';
import { Button, copyText } from '../../../app/ui/index.ts';
import { ManualLink } from '../../../app/ui/ManualLink.tsx';

/** A line may break only between these parts. */
const COMMAND = ['npx kubeglass', '--class', '--host 0.0.0.0'];

/** The Teach panel's section on how to start a live class. */
export function TeachClass() {
  const { t } = useTexts('teachClass');
  const [isCopied, setCopied] = useState(false);
  return (
    <TeachSection title={t('title')}>
      <p>
        {t('setUp')} <ManualLink place="install/install-the-package">{t('install')}</ManualLink>
        {t('thenRun')}
      </p>
      <code className="card--well teach__command">
        {COMMAND.flatMap((part) => [<span key={part}>{part}</span>, ' '])}
      </code>
      <Button
        aria-live="polite"
        onClick={() => void copyText(COMMAND.join(' ')).then(setCopied)}
        onBlur={() => setCopied(false)}
      >
        {t(isCopied ? 'copied' : 'copy')}
      </Button>
      <p>{t('next')}</p>
    </TeachSection>
  );
}
