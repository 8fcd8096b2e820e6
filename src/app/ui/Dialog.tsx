import { Dialog as Radix } from 'radix-ui';
import type { ReactNode } from 'react';
import { AboveDialogs } from './above-dialogs.ts';
import { useListedDialog } from './open-dialogs.ts';

export interface DialogProps {
  readonly open: boolean;
  readonly onClose: () => void;
  /** Can keep the dialog open with `preventDefault`. */
  readonly onEscape?: (event: KeyboardEvent) => void;
  readonly title: string;
  readonly text?: string;
  readonly children?: ReactNode;
  /** As wide as the page allows: for tables. */
  readonly wide?: boolean;
  readonly className?: string;
}

export function Dialog({ open, onClose, onEscape, title, text, children, wide = false, className = '' }: DialogProps) {
  useListedDialog(open, onClose);
  return (
    <Radix.Root open={open} onOpenChange={(next) => next || onClose()}>
      <Radix.Portal>
        <Radix.Overlay className="dialog__veil" />
        <Radix.Content
          className={`dialog ${wide ? 'dialog--wide' : ''} ${className}`}
          onEscapeKeyDown={onEscape}
          {...(text === undefined ? { 'aria-describedby': undefined } : {})}
        >
          <Radix.Title className="dialog__title">{title}</Radix.Title>
          {text !== undefined && <Radix.Description className="dialog__text">{text}</Radix.Description>}
          {children}
          <AboveDialogs />
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
