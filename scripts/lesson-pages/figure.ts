import { styleNonce } from '../../src/app/ui/style-nonce.ts';
import { markdownHtml, type TextContext } from './html.ts';
import { escapeHtml, link, tag } from './tags.ts';
import type { Still, Stills } from './recording.ts';
import { texts } from './texts.ts';
import { themeCss } from './theme.ts';

interface ArticleFigure {
  /** The step's ID. */
  readonly id: string;
  /** Opens the step in the app. */
  readonly url: string;
  /** Markdown. */
  readonly caption: string;
  readonly stills: Stills | undefined;
}

const items = (lines: readonly string[]): string => lines.map((line) => `<li>${escapeHtml(line)}</li>`).join('');

/** The SVG is inline, so that it gets the page's variables and fonts. Its definitions need IDs of their own there. */
function stillHtml({ svg, stageHeight }: Still, size: string, id: string): string {
  const own = svg.replace(/(?<= id="|="url\(#)d(?=\d)/g, `${id}-${size}-`);
  return `<div class="still still--${size}" data-height="${stageHeight}" aria-hidden="true">${own}</div>`;
}

/** Without stills, a figure is only its caption and its button. `live.ts` makes the button work in place. */
export function figureHtml({ id, url, caption, stills }: ArticleFigure, context: TextContext): string {
  const t = texts[context.language];
  const { steps = [], text = [] } = stills?.wide ?? {};
  const key = steps.map((step) => escapeHtml(step).replace(/^(\d+)\. /, '<li value="$1">') + '</li>');
  const labels = { 'data-starting': t.starting, 'data-stop': t.stop, 'data-title': t.liveFigure };
  return [
    '<figure class="figure">',
    stills ? stillHtml(stills.wide, 'wide', id) + stillHtml(stills.narrow, 'narrow', id) : '',
    text.length > 0 ? `${tag('ul', { class: 'unseen', 'aria-label': t.inWords })}${items(text)}</ul>` : '',
    key.length > 0 ? `<ol class="key">${key.join('')}</ol>` : '',
    `<figcaption>${tag('p', { 'data-running': t.running })}${markdownHtml(caption, context)}</p>`,
    `${link(url, stills ? t.play : t.showFigure, { class: 'button play', ...labels })}</figcaption>`,
    '</figure>',
  ].join('');
}

/** A still as a file for an `<img>`, which doesn't get the page's variables. */
export const coverFile = ({ svg }: Still): string =>
  svg.replace('<defs', () => `<style nonce="${styleNonce}">${themeCss()}</style><defs`);
