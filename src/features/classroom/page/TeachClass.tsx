import { Users } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import { TeachSection } from '../../../app/shell/teach/TeachSection.tsx';
import { navigate } from '../../../app/state/index.ts';
import { Button, copyText } from '../../../app/ui/index.ts';
import { ShopsButton } from './shops/ShopsButton.tsx';
import { classroomState } from './state.ts';
import { useClassView } from './use-server.ts';

/** A line may break only between these parts. */
const COMMAND = ['npx kubeglass', '--class', '--host 0.0.0.0', '--data my-class'];

/** The Teach panel's section for a live class: how to start one, or the controls of the one that is running. */
export function TeachClass() {
  return useStore(classroomState, ({ hasClass }) => hasClass) ? <RunningClass /> : <ServerCommand />;
}

function ServerCommand() {
  const { t } = useTexts('teachClass');
  const [isCopied, setCopied] = useState(false);
  return (
    <TeachSection icon={<Users />} title={t('title')} text={t('setUp')}>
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

function RunningClass() {
  const [{ t }, { t: tClass }] = [useTexts('teachClass'), useTexts('classroom')];
  const view = useClassView();
  if (view?.role !== 'teacher') return null;
  return (
    <TeachSection icon={<Users />} title={t('title')} text={t('running', { code: view.code })}>
      <ShopsButton view={view} />
      <Button aria-haspopup="dialog" onClick={() => navigate({ dialog: 'class' })}>
        {tClass('view.title')}
      </Button>
    </TeachSection>
  );
}
