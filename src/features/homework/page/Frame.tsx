import { useState, type ReactNode } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { navigate } from '../../../app/state/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Icon, IconButton } from '../../../app/ui/index.ts';
import './homework.css';

interface FrameProps {
  readonly title: string;
  readonly className?: string;
  /** By default, what had the focus when this frame appeared. */
  readonly opener?: Element | null;
  readonly onClose?: () => void;
  readonly children: ReactNode;
}

/** A homework dialog with its Close button. Closing returns the focus to what opened it. */
export function Frame({ title, className = '', opener: given, onClose, children }: FrameProps) {
  const { t } = useTexts('homework');
  const [opener] = useState(given ?? document.activeElement);
  const close = (): void => {
    navigate({ dialog: null });
    onClose?.();
    setTimeout(() => opener instanceof HTMLElement && opener.focus());
  };
  return (
    <Dialog open onClose={close} title={title} className={`homework ${className}`}>
      {children}
      <IconButton label={t('close')} className="dialog__close" onClick={close}>
        <Icon name="close" />
      </IconButton>
    </Dialog>
  );
}
