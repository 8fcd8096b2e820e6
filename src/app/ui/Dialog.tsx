import { Dialog as Radix } from 'radix-ui';
import { useEffect, type ReactNode } from 'react';
import { AboveDialogs } from './above-dialogs.ts';
import { IconButton } from './Button.tsx';
import { Icon } from './Icon.tsx';
import { openDialogs, useOverlay } from './overlays.ts';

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
  /** Adds a button with this name in the corner, for a dialog that has no other way to close it. */
  readonly closeLabel?: string;
}

const DOUBLE_CLICK_MS = 500;

/** Keeps the rest of a double click on a dialog's button from landing on whatever was behind the dialog. */
function dropSecondClick(): void {
  const stop = new AbortController();
  const drop = (event: UIEvent): void => void (event.detail > 1 && event.stopPropagation());
  for (const type of ['click', 'dblclick'] as const)
    addEventListener(type, drop, { capture: true, signal: stop.signal });
  setTimeout(() => stop.abort(), DOUBLE_CLICK_MS);
}

export function Dialog(props: DialogProps) {
  const { open, onClose, onEscape, title, text, children, wide = false, className = '', closeLabel } = props;
  useOverlay(openDialogs, open, onClose);
  useEffect(() => (open ? dropSecondClick : undefined), [open]);
  return (
    <Radix.Root open={open} onOpenChange={(next) => next || onClose()}>
      <Radix.Portal>
        <Radix.Overlay className="dialog__veil" />
        <Radix.Content
          className={`card card--floating dialog ${wide ? 'dialog--wide' : ''} ${className}`}
          onEscapeKeyDown={onEscape}
          {...(text === undefined ? { 'aria-describedby': undefined } : {})}
        >
          <Radix.Title className="dialog__title">{title}</Radix.Title>
          {text !== undefined && <Radix.Description className="dialog__text">{text}</Radix.Description>}
          {children}
          {closeLabel && (
            <IconButton label={closeLabel} className="dialog__close" onClick={onClose}>
              <Icon name="close" />
            </IconButton>
          )}
          <AboveDialogs />
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
