import { Popover } from 'radix-ui';
import type { ReactNode, RefObject } from 'react';

interface BesideEditorProps {
  readonly label: string;
  /** The popover stays open while the learner types in this element, except on a phone, which has no room for both. */
  readonly editor: RefObject<HTMLElement | null>;
  readonly defaultOpen?: boolean;
  readonly children: ReactNode;
}

/** In pixels. The top bar would cover the first lines. */
const PADDING = { top: 56, right: 8, bottom: 8, left: 8 };

/** A link that opens code to read beside a goal's editor, or on a phone above it. */
export function BesideEditor({ label, editor, defaultOpen = false, children }: BesideEditorProps) {
  return (
    <Popover.Root defaultOpen={defaultOpen}>
      <Popover.Anchor virtualRef={editor as RefObject<HTMLElement>} />
      <Popover.Trigger className="link">{label}</Popover.Trigger>
      <Popover.Portal container={document.querySelector('main')}>
        <Popover.Content
          className="card card--floating goal-examples"
          side={document.querySelector('.shell--stacked') ? 'top' : 'right'}
          sideOffset={24}
          collisionPadding={PADDING}
          aria-label={label}
          onInteractOutside={(event) =>
            editor.current?.querySelector('.shell:not(.shell--phone) .editor')?.contains(event.target as Node) &&
            event.preventDefault()
          }
        >
          {children}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
