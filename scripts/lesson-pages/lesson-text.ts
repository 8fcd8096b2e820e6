import { imageUrlOf, type Images } from '../../src/features/lesson/logic/format/images.ts';
import type { Inline, Lesson, LessonText, Span, TextBlock } from '../../src/features/lesson/logic/lesson.ts';
import { fillAll, type Values } from '../../src/features/lesson/logic/values.ts';

export const escapeHtml = (text: string): string => text.replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`);

/** What stands for each `{{value}}` without a run: `<pod-name>` for the name of a pod, otherwise the value's own name. */
export function placeholdersOf({ steps }: Lesson): Values {
  const queries = steps.flatMap(({ values = {} }) => Object.entries(values));
  return Object.fromEntries(
    queries.map(([name, { get, decision, jsonpath, cel, param, time }]) => {
      const subject = get === undefined ? decision && name : singular(get.split('/')[0]!);
      const isName = subject !== undefined && [jsonpath, cel, param, time].every((field) => field === undefined);
      const words = isName ? `${subject}-name` : name;
      return [name, `<${words.replace(/(?<=[a-z])[A-Z]/g, '-$&').toLowerCase()}>`];
    }),
  );
}

const singular = (resource: string): string => resource.replace(/ies$/, 'y').replace(/(?<=ss)es$|(?<!s)s$/, '');

/**
 * The titles and bodies of the steps that a page shows. Choices, hints and solutions are in the step blocks, which are
 * never shown. A challenge shows only its ticket, because the later steps explain the cause.
 */
export function publicSteps(lesson: Lesson, { steps }: LessonText) {
  return steps.slice(0, lesson.isChallenge ? 1 : undefined).map(({ title, blocks }) => ({ title, blocks }));
}

/** The lesson's steps as HTML. `lessonUrl` gives the address for a link to another lesson. */
export function renderSteps(lesson: Lesson, text: LessonText, lessonUrl: (id: string) => string): string {
  const span = ({ text: content, code, bold, italic, href }: Span): string => {
    const tags = [code && 'code', bold && 'strong', italic && 'em'].filter(Boolean);
    const html = tags.reduce<string>((inner, tag) => `<${tag}>${inner}</${tag}>`, escapeHtml(content));
    if (href === undefined) return html;
    const url = href.startsWith('#lesson=') ? lessonUrl(href.slice('#lesson='.length)) : href;
    return `<a href="${escapeHtml(url)}">${html}</a>`;
  };
  const element = (tag: string, inline: Inline): string => `<${tag}>${inline.map(span).join('')}</${tag}>`;
  return fillAll(publicSteps(lesson, text), placeholdersOf(lesson))
    .flatMap(({ title, blocks }) => [
      ...(title.length > 0 ? [element('h2', title)] : []),
      ...blocks.map((block) => renderBlock(block, element, text.images)),
    ])
    .join('\n');
}

function renderBlock(block: TextBlock, element: (tag: string, inline: Inline) => string, images: Images): string {
  const each = (tag: string, items: readonly Inline[]): string => items.map((item) => element(tag, item)).join('');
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
      const url = imageUrlOf(block.name, images);
      const alt = escapeHtml(block.alt);
      return `<p>${url === undefined ? alt : `<img src="${escapeHtml(url)}" alt="${alt}">`}</p>`;
    }
    case 'code':
      return `<pre><code>${escapeHtml(block.text.trimEnd())}</code></pre>`;
  }
}
