import { useState } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button } from '../../../app/ui/index.ts';
import { LessonPicker } from '../../lesson/page/picker/LessonPicker.tsx';

interface LessonDialogProps {
  /** What can be done with the lesson. The last one is the main action. */
  readonly actions: readonly { readonly label: string; readonly run: (id: string) => unknown }[];
  readonly onClose: () => void;
}

/** Asks which built-in lesson to make slides of. */
export function LessonDialog({ actions, onClose }: LessonDialogProps) {
  const { t } = useTexts('teachSlides');
  const [opener] = useState(document.activeElement);
  const close = (): void => {
    onClose();
    setTimeout(() => opener instanceof HTMLElement && opener.focus());
  };
  const buttons = (id: string) =>
    actions.map(({ label, run }, at) => (
      <Button key={label} look={at === actions.length - 1 ? 'primary' : 'plain'} onClick={() => (close(), run(id))}>
        {label}
      </Button>
    ));
  return (
    <Dialog open title={t('choose')} closeLabel={t('close')} onClose={close}>
      <LessonPicker actions={buttons} />
    </Dialog>
  );
}
