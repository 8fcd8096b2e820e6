// Turns one Markdown page of the manual into HTML.
import MarkdownIt from 'markdown-it';
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { escapeHtml, tag } from '../lesson-pages/tags.ts';

export const CONTENTS = 'docs/README.md';
/** A fragment that opens something in the app, without a placeholder in capitals. */
const APP_FRAGMENT = /^#(start|course|lesson|slides)=[a-z0-9@.-]+$/;
/** Code up to this length fits a phone's line, so it needn't break at its hyphens. */
const MAX_UNBROKEN = 30;
/** A table cell with more characters gets a minimum width, so that a phone doesn't show one word per line. */
const MAX_NARROW_CELL = 50;

export interface Sources {
  /** The checkout's folder. */
  readonly root: string;
  /** The manual's pages, as paths from `root`. */
  readonly files: readonly string[];
  /** The URL under which the repository's files can be read, ending with a slash, if it's known. */
  readonly filesUrl?: string | undefined;
}

/** The anchor that GitHub gives a heading, unless the page has the same heading twice. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replace(/ /g, '-');

export const idOf = (file: string): string =>
  file === CONTENTS ? 'contents' : posix.basename(file, '.md').toLowerCase();

/** In pixels, from the file's header. */
function pngSizeOf(path: string): { readonly width: string; readonly height: string } {
  const bytes = readFileSync(path);
  if (bytes.toString('latin1', 1, 4) !== 'PNG') throw new Error(`${path}: a picture in the manual must be a PNG file`);
  return { width: String(bytes.readUInt32BE(16)), height: String(bytes.readUInt32BE(20)) };
}

/**
 * The HTML before and after a link's text. Without `filesUrl`, a link to another file of the repository becomes text
 * that is followed by the file's path. A `label`, which starts a list item, has the path only as its tooltip.
 */
function linkTags(href: string, file: string, isLabel: boolean, { files, filesUrl }: Sources): [string, string] {
  if (/^https?:/.test(href)) return [tag('a', { href }), '</a>'];
  const [relative, anchor] = href.split('#');
  const path = relative ? posix.join(posix.dirname(file), relative) : file;
  if (files.includes(path)) return [tag('a', { href: `#${idOf(path)}${anchor ? `/${anchor}` : ''}` }), '</a>'];
  if (filesUrl) return [tag('a', { href: new URL(anchor ? `${path}#${anchor}` : path, filesUrl).href }), '</a>'];
  if (path === './') return ['', ''];
  if (isLabel) return [tag('span', { title: `${path} in the repository` }), '</span>'];
  return ['', ` <span class="soft">(<code>${escapeHtml(path)}</code> in the repository)</span>`];
}

/** A phone wraps long commands. A break after an option's dashes would look like two arguments. */
const keepOptionsWhole = (html: string): string =>
  html.replace(/(?<= )--?[a-z]\S*/g, (option) =>
    option.length <= MAX_UNBROKEN ? `<span class="whole">${option}</span>` : option,
  );

/** An image's `src` is its path from the root. Throws if the page or an image is missing. */
export function renderPage(file: string, sources: Sources): string {
  const markdown = new MarkdownIt();
  const { rules } = markdown.renderer;
  const anchors: string[] = [];
  /** What closes the link that is open. */
  let closing: string | undefined;

  rules['heading_open'] = (tokens, at) => {
    const anchor = anchorOf(tokens[at + 1]!.content);
    const repeats = anchors.filter((earlier) => earlier === anchor).length;
    const id = anchors.length === 0 ? idOf(file) : `${idOf(file)}/${anchor}${repeats > 0 ? `-${repeats}` : ''}`;
    anchors.push(anchor);
    return tag(tokens[at]!.tag, { id, tabindex: '-1' });
  };
  rules['link_open'] = (tokens, at) => {
    const [before, after] = linkTags(String(tokens[at]!.attrGet('href')), file, at === 0, sources);
    closing = after;
    return before;
  };
  rules['link_close'] = () => {
    const after = closing!;
    closing = undefined;
    return after;
  };
  rules['code_inline'] = (tokens, at) => {
    const { content } = tokens[at]!;
    const code = `<code${content.length <= MAX_UNBROKEN ? ' class="whole"' : ''}>${escapeHtml(content)}</code>`;
    if (closing !== undefined || !APP_FRAGMENT.test(content)) return code;
    return `${tag('a', { 'data-app': content, target: '_blank' })}${code}</a>`;
  };
  rules['image'] = (tokens, at) => {
    const src = posix.join(posix.dirname(file), String(tokens[at]!.attrGet('src')));
    return tag('img', { loading: 'lazy', src, alt: tokens[at]!.content, ...pngSizeOf(join(sources.root, src)) });
  };
  // Long lines and wide tables scroll, so the keyboard must be able to reach them.
  rules['fence'] = (tokens, at) =>
    `<pre tabindex="0"><code>${keepOptionsWhole(escapeHtml(tokens[at]!.content.trimEnd()))}</code></pre>`;
  rules['table_open'] = () => '<figure tabindex="0"><table>';
  rules['table_close'] = () => '</table></figure>';
  rules['td_open'] = (tokens, at) => (tokens[at + 1]!.content.length > MAX_NARROW_CELL ? '<td data-long>' : '<td>');

  return markdown.render(readFileSync(join(sources.root, file), 'utf8').replace(/^<!--.*-->$/gm, ''));
}
