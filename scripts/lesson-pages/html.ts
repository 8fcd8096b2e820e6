import { imageUrlOf, type Images } from '../../src/features/lesson/logic/format/images.ts';
import { inlineOf } from '../../src/features/lesson/logic/format/markdown.ts';
import type { Inline, LessonLanguage, Span, TextBlock } from '../../src/features/lesson/logic/lesson.ts';
import { fill, fillInline, type Values } from '../../src/features/lesson/logic/values.ts';
import { appPath } from './addresses.ts';
import { escapeHtml, tag } from './tags.ts';

export const fold = (label: string, html: string, className: string): string =>
  `<details class="${className}"><summary>${escapeHtml(label)}</summary>\n${html}\n</details>`;

/** What text is written with. `root` is the relative URL of the site's root. */
export interface TextContext {
  readonly root: string;
  readonly language: LessonLanguage;
  readonly values: Values;
}

export function inlineHtml(inline: Inline, { root, language, values }: TextContext): string {
  const span = ({ text, code, bold, italic, href }: Span): string => {
    const tags = [code && 'code', bold && 'strong', italic && 'em'].filter(Boolean);
    const html = tags.reduce<string>((inner, name) => `<${name}>${inner}</${name}>`, escapeHtml(text));
    // A name or a flag doesn't break at its hyphens, unless it's too long for a phone's line.
    if (href === undefined) return code && text.length <= 30 ? `<span class="whole">${html}</span>` : html;
    return `${tag('a', { href: href.startsWith('#') ? root + appPath(language) + href : href })}${html}</a>`;
  };
  return fillInline(inline, values, language).map(span).join('');
}

export const markdownHtml = (line: string, context: TextContext): string => inlineHtml(inlineOf(line), context);

/** Long lines scroll, so the keyboard must be able to reach it. */
export const codeHtml = (text: string, className: string): string =>
  `<pre class="${className}" tabindex="0"><code>${escapeHtml(text.trimEnd())}</code></pre>`;

export function blockHtml(block: TextBlock, context: TextContext, images: Images): string {
  const element = (name: string, inline: Inline): string => `<${name}>${inlineHtml(inline, context)}</${name}>`;
  const each = (name: string, items: readonly Inline[]): string => items.map((item) => element(name, item)).join('');
  switch (block.kind) {
    case 'paragraph':
      return element('p', block.text);
    case 'note':
      return element('blockquote', block.text);
    case 'heading':
      return element('h3', block.text);
    case 'list':
      return block.start === undefined
        ? `<ul>${each('li', block.items)}</ul>`
        : `<ol start="${block.start}">${each('li', block.items)}</ol>`;
    case 'table':
      return `<table>${block.rows.map((row, index) => `<tr>${each(index === 0 ? 'th' : 'td', row)}</tr>`).join('')}</table>`;
    case 'image': {
      // As a file on this site, an SVG could be opened by itself and run scripts.
      const [src, alt] = [imageUrlOf(block.name, images), fill(block.alt, context.values)];
      return `<p>${src === undefined ? escapeHtml(alt) : tag('img', { src, alt })}</p>`;
    }
    case 'code':
      return codeHtml(fill(block.text, context.values), 'code');
  }
}
