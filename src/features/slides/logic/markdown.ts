import { type Inline, type LessonProblem, sectionsOf, type Span, type TextBlock } from '../../lesson/logic/index.ts';

/** Reads the Markdown of a slide or of its notes. Lines in `problems` are counted from 1. */
export function blocksOf(text: string, problems: LessonProblem[] = []): TextBlock[] {
  // In a slide, a level 2 heading doesn't start a step.
  return sectionsOf(`## slide\n\n${text}`, -1, problems).flatMap(({ title, blocks }, index) =>
    index === 0 ? blocks : [{ kind: 'heading', text: title } as const, ...blocks],
  );
}

/** A run of at least `least` backticks that is longer than any in the text. */
export const fenceFor = (text: string, least = 3): string =>
  '`'.repeat((text.match(/`+/g) ?? []).reduce((length, run) => Math.max(length, run.length + 1), least));

function spanMarkdown({ text, code }: Span): string {
  if (!code) return text.replace(/[\\`*[\]]|(?<!\w)_|_(?!\w)|<(?=\w+:)|&(?=#?\w+;)|~(?=~)/g, '\\$&');
  const fence = fenceFor(text, 1);
  return fence.length > 1 ? `${fence} ${text} ${fence}` : `\`${text}\``;
}

const STYLES = ['href', 'bold', 'italic'] as const;

/** Writes spans as Markdown. Neighbors that share a style share its markers. */
function inlineMarkdown(spans: Inline, depth = 0): string {
  const style = STYLES[depth];
  if (!style) return spans.map(spanMarkdown).join('');
  const runs: Span[][] = [];
  for (const span of spans)
    if (runs.length > 0 && (runs.at(-1)![0]![style] || false) === (span[style] || false)) runs.at(-1)!.push(span);
    else runs.push([span]);
  const write = (run: Inline): string => {
    const [text, value] = [inlineMarkdown(run, depth + 1), run[0]![style]];
    if (!value) return text;
    return style === 'href' ? `[${text}](<${value}>)` : style === 'bold' ? `**${text}**` : `*${text}*`;
  };
  return runs.map(write).join('');
}

/** A line that would otherwise start a heading, a quote or a list. */
const line = (spans: Inline): string =>
  inlineMarkdown(spans)
    .replace(/^[#>+-]/, '\\$&')
    .replace(/^(\d+)([.)])(?= )/, '$1\\$2');

function blockMarkdown(block: TextBlock): string {
  switch (block.kind) {
    case 'paragraph':
      return line(block.text);
    case 'note':
      return `> ${line(block.text)}`;
    case 'heading':
      return `### ${line(block.text)}`;
    case 'list':
      return block.items.map((item, at) => `${block.start ? `${block.start + at}.` : '-'} ${line(item)}`).join('\n');
    case 'table': {
      const rows = block.rows.map((row) => row.map((cell) => inlineMarkdown(cell).replaceAll('|', '\\|')));
      const [header = [], ...body] = rows;
      return [header, header.map(() => '---'), ...body].map((row) => `| ${row.join(' | ')} |`).join('\n');
    }
    case 'image':
      return `![${spanMarkdown({ text: block.alt })}](<${block.name}>)`;
    case 'code': {
      const { text, button, fails } = block;
      const info = button === 'run' ? `sh run${fails ? ' fails' : ''}` : button ? `yaml ${button}` : '';
      return `${fenceFor(text)}${info}\n${text}\n${fenceFor(text)}`;
    }
  }
}

/** The reverse of `blocksOf`. */
export const markdownOf = (blocks: readonly TextBlock[]): string => blocks.map(blockMarkdown).join('\n\n');
