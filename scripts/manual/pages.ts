// Turns docs/README.md, and each page that it lists, into HTML for src/manual.
import MarkdownIt from 'markdown-it';
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { ManualPage } from '../../src/manual/pages.ts';

export const CONTENTS = 'docs/README.md';
/** The first of the parts that people look things up in, instead of reading them. */
const REFERENCE = 'Reference';
/** A fragment that opens something in the app, without a placeholder in capitals. */
const APP_FRAGMENT = /^#(start|course|lesson|slides)=[a-z0-9@.-]+$/;
/** Code up to this length fits a phone's line, so it needn't break at its hyphens. */
const MAX_UNBROKEN = 30;

const FILES_NOTE =
  '<p class="soft">Words with a dotted underline name a file in the Kubeglass repository. Point at one for its path.</p>';

/** The anchor that GitHub gives a heading, unless the page has the same heading twice. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replace(/ /g, '-');

const idOf = (file: string): string => (file === CONTENTS ? 'contents' : posix.basename(file, '.md').toLowerCase());

/** Every file that a list item of the contents starts with, and the heading above it. */
function listedIn(contents: string): readonly { readonly file: string; readonly part: string }[] {
  return contents
    .split(/^## /m)
    .slice(1)
    .flatMap((section) =>
      [...section.matchAll(/^- \[.*?\]\((.*?)\)/gm)].map(([, path]) => ({
        file: posix.join(posix.dirname(CONTENTS), path!),
        part: section.slice(0, section.indexOf('\n')).trim(),
      })),
    );
}

/** In pixels, from the file's header. */
function pngSizeOf(path: string): { readonly width: number; readonly height: number } {
  const bytes = readFileSync(path);
  if (bytes.toString('latin1', 1, 4) !== 'PNG') throw new Error(`${path}: a picture in the manual must be a PNG file`);
  return { width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };
}

/** `files` are the manual's pages. The reader may not have any other file, so a link to one becomes its name. */
function render(root: string, file: string, files: readonly string[]): string {
  const markdown = new MarkdownIt();
  const { rules } = markdown.renderer;
  const { escapeHtml } = markdown.utils;
  const pathOf = (relative: string): string => (relative ? posix.join(posix.dirname(file), relative) : file);
  const anchors: string[] = [];
  let linkTag: 'a' | 'span' | undefined;
  let namesFiles = false;

  rules['heading_open'] = (tokens, at) => {
    const { tag } = tokens[at]!;
    const anchor = anchorOf(tokens[at + 1]!.content);
    const repeats = anchors.filter((earlier) => earlier === anchor).length;
    anchors.push(anchor);
    return `<${tag} id="${idOf(file)}${tag === 'h1' ? '' : `/${anchor}`}${repeats > 0 ? `-${repeats}` : ''}">`;
  };
  rules['link_open'] = (tokens, at) => {
    const href = String(tokens[at]!.attrGet('href'));
    linkTag = 'a';
    if (/^https?:/.test(href)) return `<a href="${escapeHtml(href)}" rel="noreferrer">`;
    const [path = '', anchor] = href.split('#');
    if (files.includes(pathOf(path))) return `<a href="#${idOf(pathOf(path))}${anchor ? `/${anchor}` : ''}">`;
    [linkTag, namesFiles] = ['span', true];
    return `<span title="${escapeHtml(pathOf(path))}">`;
  };
  rules['link_close'] = () => {
    const closing = `</${linkTag}>`;
    linkTag = undefined;
    return closing;
  };
  rules['code_inline'] = (tokens, at) => {
    const { content } = tokens[at]!;
    const code = `<code${content.length <= MAX_UNBROKEN ? ' class="whole"' : ''}>${escapeHtml(content)}</code>`;
    return !linkTag && APP_FRAGMENT.test(content) ? `<a data-app="${content}">${code}</a>` : code;
  };
  rules['image'] = (tokens, at) => {
    const path = pathOf(String(tokens[at]!.attrGet('src')));
    const { width, height } = pngSizeOf(join(root, path));
    return `<img loading="lazy" src="${path}" alt="${escapeHtml(tokens[at]!.content)}" width="${width}" height="${height}">`;
  };
  // Long lines and wide tables scroll, so the keyboard must be able to reach them.
  rules['fence'] = (tokens, at) => `<pre tabindex="0"><code>${escapeHtml(tokens[at]!.content.trimEnd())}</code></pre>`;
  rules['table_open'] = () => '<figure tabindex="0"><table>';
  rules['table_close'] = () => '</table></figure>';

  const html = markdown.render(readFileSync(join(root, file), 'utf8').replace(/^<!--.*-->$/gm, ''));
  return namesFiles ? html + FILES_NOTE : html;
}

/**
 * The contents, and then the pages in their order there. An image's `src` is its path from `root`. Throws if a page or
 * an image is missing. Links aren't checked here, but in pages.test.ts.
 */
export function readManual(root: string): readonly ManualPage[] {
  const listed = [{ file: CONTENTS, part: '' }, ...listedIn(readFileSync(join(root, CONTENTS), 'utf8'))];
  const files = listed.map(({ file }) => file);
  const firstReference = listed.findIndex(({ part }) => part === REFERENCE);
  return listed.map(({ file, part }, at) => ({
    id: idOf(file),
    file,
    title: /^# (.*)/.exec(readFileSync(join(root, file), 'utf8'))?.[1] ?? file,
    part,
    isReference: at >= firstReference,
    html: render(root, file, files),
  }));
}
