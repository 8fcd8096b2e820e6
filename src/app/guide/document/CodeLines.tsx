import type { CSSProperties } from 'react';

/** A word. The first one includes the indentation and a list's dash, and the last one a trailing backslash. */
const WORD = /((?:^ *(?:- )*)?\S+(?: \\$)?)/;
const INDENT = /^ *(- )*/;
/** A field name such as `requiredDuringSchedulingIgnoredDuringExecution`. */
const LONG_NAME = /^[a-z]{36,}:?$/i;
/** Where a word that is wider than the block breaks. */
const PART = /[^=,/]+[=,/]*|[=,/]+/g;

function Word({ text }: { readonly text: string }) {
  return (
    <span className={LONG_NAME.test(text) ? 'guide__long-name' : undefined}>
      {text.match(PART)!.map((part, index) => (
        <span key={index}>{part}</span>
      ))}
    </span>
  );
}

/** Code whose long lines wrap between words, with a hanging indent. */
export function CodeLines({ text }: { readonly text: string }) {
  return text.split('\n').map((line, row, lines) => (
    <span
      key={row}
      className="guide__line"
      style={{ '--hang': `${INDENT.exec(line)![0].length + 2}ch` } as CSSProperties}
    >
      {line.split(WORD).map((part, index) => (index % 2 === 1 ? <Word key={index} text={part} /> : part))}
      {row < lines.length - 1 && '\n'}
    </span>
  ));
}
