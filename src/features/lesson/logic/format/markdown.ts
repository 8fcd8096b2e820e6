import markdownIt, { type Token } from 'markdown-it';
import cjkFriendly from 'markdown-it-cjk-friendly';
import type { CodeBlock, Inline, Span, TextBlock } from '../lesson.ts';
import { imageNameOf } from './images.ts';
import type { LessonProblem } from './problems.ts';
import type { YamlBlock } from './yaml-block.ts';

// Markdown becomes plain data and never HTML, so a lesson can't put markup or a script into the page.

const markdown = markdownIt({ html: false, linkify: false }).use(cjkFriendly);
const SAFE_LINK = /^(https?:\/\/|mailto:|#lesson=[a-z0-9-]+$)/i;

/** The text under a `##` heading. */
export interface Section {
  readonly title: Inline;
  readonly line: number;
  readonly blocks: TextBlock[];
  step?: YamlBlock;
  /** The Markdown of the heading, and of the text without the step block. */
  readonly source: { title: string; body: string };
}

function spansOf(tokens: readonly Token[]): Inline {
  const spans: Span[] = [];
  let style: Omit<Span, 'text'> = {};
  for (const token of tokens) {
    const { type, content, nesting } = token;
    const opens = nesting > 0;
    if (type.startsWith('strong_')) style = { ...style, bold: opens };
    else if (type.startsWith('em_')) style = { ...style, italic: opens };
    else if (type.startsWith('link_')) {
      const { href: _, ...rest } = style;
      const href = String(token.attrGet('href'));
      style = opens && SAFE_LINK.test(href) ? { ...rest, href } : rest;
    } else if (type === 'code_inline') spans.push({ ...style, code: true, text: content });
    // In a line such as a hint, an image shows its description.
    else if (content !== '' || type.endsWith('break')) {
      const text = content || ' ';
      const last = spans.at(-1);
      const continues = last && JSON.stringify({ ...style, text: last.text }) === JSON.stringify(last);
      spans.push({ ...style, text: continues ? spans.pop()!.text + text : text });
    }
  }
  return spans;
}

/** Reads one line of Markdown, such as a hint. */
export const inlineOf = (text: string): Inline => spansOf(markdown.parseInline(text.trim(), {})[0]?.children ?? []);

/** Turns a flat stream of tokens into sections of blocks. Nested lists and quotes are flattened. */
class SectionReader {
  /** The first one holds the text before the first heading. */
  readonly sections: Section[] = [{ title: [], line: 0, blocks: [], source: { title: '', body: '' } }];
  private readonly firstLine: number;
  private readonly lines: readonly string[];
  private readonly problems: LessonProblem[];
  private readonly open: Token[] = [];
  private line = 0;
  /** The list or table that is being read. */
  private items: Inline[] | undefined;
  private rows: Inline[][] = [];

  constructor(text: string, firstLine: number, problems: LessonProblem[]) {
    this.firstLine = firstLine;
    this.lines = text.split('\n');
    this.problems = problems;
  }

  read(token: Token): void {
    if (token.map) this.line = this.firstLine + token.map[0];
    if (token.nesting > 0) this.open.push(token);
    else if (token.nesting < 0) this.open.pop();
    if (token.type === 'table_open') this.add({ kind: 'table', rows: (this.rows = []) });
    else if (token.type === 'tr_open') this.rows.push([]);
    else if (token.type === 'fence' || token.type === 'code_block') this.readCode(token);
    else if (token.type === 'inline') this.readInline(token);
    else if (token.type.endsWith('list_close') && this.open.length === 0) this.items = undefined;
  }

  private add(block: TextBlock): void {
    this.sections.at(-1)!.blocks.push(block);
    if (block.kind !== 'list') this.items = undefined;
  }

  private report(reason: LessonProblem['reason'], detail?: string): void {
    this.problems.push({ line: this.line, field: '', reason, detail });
  }

  /** An image is a block of its own, after the text that it's in. */
  private readInline({ children, content }: Token): void {
    const tokens = (children ?? []).filter(({ type }) => type !== 'image');
    const images = (children ?? []).filter(({ type }) => type === 'image');
    const isEmpty = this.open.at(-1)!.tag === 'p' && tokens.every((token) => token.content.trim() === '');
    if (images.length === 0 || !isEmpty) this.readText(tokens, content);
    for (const image of images)
      this.add({ kind: 'image', name: imageNameOf(String(image.attrGet('src'))), alt: image.content, line: this.line });
  }

  private readText(tokens: readonly Token[], content: string): void {
    for (const link of tokens.filter(({ type }) => type === 'link_open'))
      if (!SAFE_LINK.test(String(link.attrGet('href')))) this.report('unsafeLink', String(link.attrGet('href')));
    const text = spansOf(tokens);
    const { tag } = this.open.at(-1)!;
    const item = this.open.findLast(({ type }) => type === 'list_item_open');
    if (tag === 'h2')
      this.sections.push({ title: text, line: this.line, blocks: [], source: { title: content, body: '' } });
    // The title comes from the front matter.
    else if (tag === 'h1' && this.sections.length === 1) return;
    else if (/^h\d/.test(tag)) this.add({ kind: 'heading', text });
    else if (tag === 'td' || tag === 'th') this.rows.at(-1)!.push(text);
    else if (!item) this.add({ kind: this.open[0]!.type === 'blockquote_open' ? 'note' : 'paragraph', text });
    else {
      if (!this.items) this.add({ kind: 'list', items: (this.items = []), start: Number(item.info) || undefined });
      this.items.push(text);
    }
  }

  private readCode({ type, info, content, map, markup }: Token): void {
    const words = info.trim().split(/\s+/);
    const option = words.length === 1 && words[0] === 'step' ? 'step' : words.slice(1).join(' ');
    const isClosed = type !== 'fence' || (map![1] - 1 > map![0] && this.lines[map![1] - 1]?.trim().endsWith(markup));
    const section = this.sections.at(-1)!;
    if (!isClosed || (option === 'step' && /^```/m.test(content) && markup === '```')) this.report('openFence');
    else if (option !== 'step') this.addCode(option, content.trimEnd());
    else if (section.step || this.sections.length === 1) this.report('strayBlock');
    else section.step = { text: content, line: this.line + 1 };
  }

  private addCode(option: string, text: string): void {
    if (!['', 'run', 'run fails', 'apply', 'edit'].includes(option)) return this.report('unknownFence', option);
    const button = (option.split(' ')[0] || undefined) as CodeBlock['button'];
    this.add({ kind: 'code', text, button, fails: option.endsWith('fails'), line: this.line });
  }
}

/** Reads the Markdown of a field, such as `explanation`. Its problems are reported at the field's line. */
export function blocksOf(text: string, line: number, problems: LessonProblem[]): readonly TextBlock[] {
  const own: LessonProblem[] = [];
  const reader = new SectionReader(text, line, own);
  for (const token of markdown.parse(text, {})) reader.read(token);
  problems.push(...own.map((problem) => ({ ...problem, line })));
  return reader.sections.flatMap(({ title, blocks }): TextBlock[] =>
    title.length > 0 ? [{ kind: 'heading', text: title }, ...blocks] : blocks,
  );
}

/** Splits the body of a lesson into steps. Text before the first heading becomes the start of the first step. */
export function sectionsOf(text: string, firstLine: number, problems: LessonProblem[]): readonly Section[] {
  const reader = new SectionReader(text, firstLine, problems);
  for (const token of markdown.parse(text, {})) reader.read(token);
  const [introduction, ...sections] = reader.sections;
  if (sections.length === 0) problems.push({ line: firstLine, field: '', reason: 'noSteps' });
  sections[0]?.blocks.unshift(...introduction!.blocks);
  const lines = text.split('\n');
  for (const [at, { line, step, source }] of sections.entries()) {
    const part = (from: number, to = Infinity): string => lines.slice(from - firstLine, to - firstLine).join('\n');
    const [start, end] = [line + (/^\s*#/.test(part(line, line + 1)) ? 1 : 2), sections[at + 1]?.line];
    const parts = step
      ? [part(start, step.line - 1), part(step.line + step.text.split('\n').length, end)]
      : [part(start, end)];
    if (at === 0 && introduction!.blocks.length > 0) parts.unshift(part(firstLine, line).replace(/^\s*# .*/, ''));
    source.body = parts
      .map((one) => one.trim())
      .filter(Boolean)
      .join('\n\n');
  }
  return sections;
}
