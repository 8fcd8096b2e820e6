import { useMemo, type ReactNode } from 'react';
import { type Inline, inlineOf, type Span, type TextBlock } from '../../../lesson/logic/index.ts';
import { blocksOf } from '../../logic/markdown.ts';

// The guide's own blocks need the page's store, which the presenter window doesn't have.

function spanView({ text, code, bold, italic, href }: Span, key: number): ReactNode {
  let content: ReactNode = code ? <code>{text}</code> : text;
  if (bold) content = <b>{content}</b>;
  if (italic) content = <i>{content}</i>;
  if (href === undefined || href.startsWith('#')) return <span key={key}>{content}</span>;
  return (
    <a key={key} href={href} target="_blank" rel="noopener noreferrer">
      {content}
    </a>
  );
}

const itemView = (Tag: 'li' | 'td' | 'th') => (text: Inline, key: number) => <Tag key={key}>{text.map(spanView)}</Tag>;

function BlockView({ block }: { readonly block: TextBlock }) {
  switch (block.kind) {
    case 'paragraph':
      return <p>{block.text.map(spanView)}</p>;
    case 'note':
      return <blockquote>{block.text.map(spanView)}</blockquote>;
    case 'heading':
      return <h3>{block.text.map(spanView)}</h3>;
    case 'code':
      return <pre>{block.text}</pre>;
    case 'image':
      return <p>{block.alt}</p>;
    case 'list': {
      const List = block.start === undefined ? 'ul' : 'ol';
      return <List start={block.start}>{block.items.map(itemView('li'))}</List>;
    }
    case 'table':
      return (
        <table>
          <tbody>
            {block.rows.map((cells, at) => (
              <tr key={at}>{cells.map(itemView(at === 0 ? 'th' : 'td'))}</tr>
            ))}
          </tbody>
        </table>
      );
  }
}

/** Speaker notes, from Markdown. HTML in them is shown as text. */
export function NotesText({ notes }: { readonly notes: string }) {
  const blocks = useMemo(() => blocksOf(notes), [notes]);
  return (
    <div className="notes__said">
      {blocks.map((block, at) => (
        <BlockView key={at} block={block} />
      ))}
    </div>
  );
}

/** A slide's title, from Markdown. */
export const TitleText = ({ title }: { readonly title: string }) => inlineOf(title).map(spanView);
