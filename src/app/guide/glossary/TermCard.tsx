import { Popover } from 'radix-ui';
import type { RefObject } from 'react';
import { useKeyBindings } from '../../ui/index.ts';
import { portalHost } from '../../ui/portal-host.ts';
import type { Term } from './terms.ts';

interface TermCardProps {
  readonly term: Term;
  readonly word: RefObject<HTMLElement>;
  readonly onClose: () => void;
}

/** The definition of a word. It leaves the focus where it is, and Escape closes nothing else with it. */
export function TermCard({ term, word, onClose }: TermCardProps) {
  useKeyBindings('overlay', { Escape: onClose });
  return (
    <Popover.Root open>
      <Popover.Anchor virtualRef={word} />
      <Popover.Portal container={portalHost()}>
        <Popover.Content
          className="card card--floating term__card"
          role="tooltip"
          align="start"
          sideOffset={6}
          collisionPadding={8}
          onOpenAutoFocus={(event) => event.preventDefault()}
          onInteractOutside={({ target }) => target === word.current || onClose()}
        >
          <b>{term.word}</b>
          {term.word !== term.english && <span className="term__english"> {term.english}</span>}
          <p>{term.text}</p>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
