import { createContext, useContext, useEffect, useState, type ReactNode } from 'react';
import type { Inline, Span } from '../../../protocol/text/rich-text.ts';
import { glossaryTexts } from '../../i18n/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import type { RichText } from './model.ts';
import { ObjectName, withObjectNames } from './ObjectNames.tsx';

const Glossed = lazy(() => import('../glossary/Glossed.tsx').then((module) => module.Glossed), {
  Fallback: ({ text }) => text,
  needs: [glossaryTexts],
  skipsText: true,
});

/** Whether glossary terms show their definitions. In and above `steps`, bold text has terms too. */
export const GlossaryContext = createContext<boolean | 'steps'>(false);

/** Nearly every step has one of these. */
const PLAIN_IN_STEPS = ['pod', 'node'];

/** Loads the glossary once it's wanted, and returns whether it has loaded. If that fails, the text stays plain. */
export function useGlossary(isWanted: boolean): boolean {
  const [isLoaded, setLoaded] = useState(Glossed.current() !== undefined);
  useEffect(() => {
    if (isWanted) void Promise.allSettled([Glossed.load()]).then(() => setLoaded(Glossed.current() !== undefined));
  }, [isWanted]);
  return isLoaded;
}

const MARKUP = /(`[^`]+`|\*\*[^*]+\*\*)/;

const spansOf = (text: string): Inline =>
  text.split(MARKUP).map((part, index) => {
    // `split` puts the matches at the odd indexes.
    if (index % 2 === 0) return { text: part };
    return part.startsWith('`') ? { text: part.slice(1, -1), code: true } : { text: part.slice(2, -2), bold: true };
  });

/** Text with code, emphasis and links. */
export function Text({ text }: { readonly text: RichText }) {
  return (typeof text === 'string' ? spansOf(text) : text).map((span, index) => <SpanView key={index} {...span} />);
}

const FLAG = /(\B-[\w-]{1,28})/;

/** A browser would break a line after any of a flag's dashes. */
const withWholeFlags = (code: string): ReactNode =>
  code.split(FLAG).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={index} className="guide__flag">
        {part}
      </span>
    ),
  );

function SpanView({ text, code, bold, italic, href }: Span) {
  const glossary = useContext(GlossaryContext);
  let content: ReactNode = text;
  if (code)
    content = (
      <ObjectName name={text}>
        <code>{withWholeFlags(text)}</code>
      </ObjectName>
    );
  else if (href === undefined && (bold ? glossary === 'steps' : glossary))
    content = <Glossed text={text} except={glossary === 'steps' ? PLAIN_IN_STEPS : []} renderText={withObjectNames} />;
  else if (href === undefined) content = withObjectNames(text);
  if (bold) content = <b>{content}</b>;
  if (italic) content = <i>{content}</i>;
  if (href === undefined) return content;
  return (
    <a href={href} {...(!href.startsWith('#') && { target: '_blank', rel: 'noopener noreferrer' })}>
      {content}
    </a>
  );
}
