import { Popover } from 'radix-ui';
import { Fragment, type ReactNode } from 'react';
import { useLanguage } from '../../i18n/index.ts';
import { useMenuState } from '../../ui/overlays.ts';
import { portalHost } from '../../ui/portal-host.ts';
import { glossed, type Term } from './terms.ts';
import './glossary.css';

interface GlossedProps {
  readonly text: string;
  /** Renders the text between the terms. */
  readonly renderText?: (text: string) => ReactNode;
}

/** A sentence in which each glossary term is a button that shows its definition. */
export function Glossed({ text, renderText = (plain) => plain }: GlossedProps) {
  const language = useLanguage();
  const pieces = glossed(text, language);
  // A line can break after a button, so keep the period or particle that follows a term attached to it.
  const tailOf = (index: number): string =>
    pieces[index]?.term && !pieces[index + 1]?.term ? /^\S*/.exec(pieces[index + 1]?.text ?? '')![0] : '';
  return pieces.map((piece, index) =>
    piece.term ? (
      <span key={index} className="term__whole">
        <Word text={piece.text} term={piece.term} />
        {tailOf(index)}
      </span>
    ) : (
      <Fragment key={index}>{renderText(piece.text.slice(tailOf(index - 1).length))}</Fragment>
    ),
  );
}

function Word({ text, term }: { readonly text: string; readonly term: Term }) {
  return (
    <Popover.Root {...useMenuState()}>
      <Popover.Trigger className="term">{text}</Popover.Trigger>
      <Popover.Portal container={portalHost()}>
        <Popover.Content
          className="card card--floating term__card"
          aria-label={term.word}
          side="bottom"
          align="start"
          sideOffset={6}
          collisionPadding={8}
        >
          <b>{term.word}</b>
          {term.word !== term.english && <span className="term__english"> {term.english}</span>}
          <p>{term.text}</p>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
