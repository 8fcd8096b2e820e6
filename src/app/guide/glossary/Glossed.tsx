import { Fragment, useEffect, useRef, useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import { useLanguage } from '../../i18n/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { openMenus, useOverlay } from '../../ui/overlays.ts';
import { glossed, type Term } from './terms.ts';
import './glossary.css';

const TermCard = lazy(() => import('./TermCard.tsx').then((module) => module.TermCard), { skipsText: true });

/** A pointer that only passes a term opens nothing, and one on its way to the card doesn't close that. */
const HOVER_MS = 250;

interface GlossedProps {
  readonly text: string;
  /** The English terms that stay plain text. */
  readonly except?: readonly string[];
  /** Renders the text between the terms. */
  readonly renderText?: (text: string) => ReactNode;
}

/** A sentence in which each glossary term shows its definition on hover, keyboard focus and tap. */
export function Glossed({ text, except = [], renderText = (plain) => plain }: GlossedProps) {
  return glossed(text, useLanguage()).map(({ text: piece, term }, index) =>
    term && !except.includes(term.english) ? (
      <Word key={`${index} ${piece}`} text={piece} term={term} />
    ) : (
      <Fragment key={index}>{renderText(piece)}</Fragment>
    ),
  );
}

/** A `button` element can't wrap as text does. In React's tree the card is inside the outer span, so it can be hovered. */
function Word({ text, term }: { readonly text: string; readonly term: Term }) {
  const word = useRef<HTMLElement>(null!);
  const [openedBy, open] = useState<'hover' | 'focus' | 'press'>();
  const [isHovered, setHovered] = useState(false);
  useEffect(() => {
    const follow = (): void => open((by) => (isHovered ? (by ?? 'hover') : by === 'hover' ? undefined : by));
    const timer = setTimeout(follow, HOVER_MS);
    return () => clearTimeout(timer);
  }, [isHovered]);
  const close = (): void => open(undefined);
  useOverlay(openMenus, openedBy === 'press', close);
  const onPointerEnter = ({ pointerType }: PointerEvent): void => setHovered(pointerType !== 'touch');
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    open(openedBy ? undefined : 'press');
  };
  return (
    <span onPointerEnter={onPointerEnter} onPointerLeave={() => setHovered(false)}>
      <span
        ref={word}
        className="term"
        role="button"
        tabIndex={0}
        aria-description={term.text}
        aria-expanded={openedBy !== undefined}
        onClick={() => open(openedBy === 'press' ? undefined : 'press')}
        onKeyDown={onKeyDown}
        onFocus={({ target }) => target.matches(':focus-visible') && open('focus')}
        onBlur={({ relatedTarget }) => relatedTarget?.closest('.term__card') || close()}
      >
        {text}
      </span>
      {openedBy && <TermCard term={term} word={word} onClose={close} />}
    </span>
  );
}
