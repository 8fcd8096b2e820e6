// Builds the manual from docs/README.md and the pages that it lists. src/manual shows the result.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Manual, ManualPage } from '../../src/manual/pages.ts';
import { escapeHtml, link } from '../lesson-pages/tags.ts';
import { CONTENTS, idOf, renderPage } from './markdown.ts';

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

const eyebrow = (part: string): string => (part ? `<div class="eyebrow">${escapeHtml(part)}</div>` : '');

/** A page in the contents, with its main headings. */
function contentsItem({ id, title, html }: ManualPage): string {
  const headings = [...html.matchAll(/<h2 id="([^"]+)"[^>]*>(.*?)<\/h2>/g)];
  const items = headings.map(([, anchor, text]) => `<li><a href="#${anchor}">${text}</a></li>`);
  return `<li>${link(`#${id}`, title)}<ul>${items.join('')}</ul></li>`;
}

function frameOf(pages: readonly ManualPage[]): string {
  const parts = [...new Set(pages.map(({ part }) => part))].filter(Boolean).map((part) => {
    const items = pages.filter((page) => page.part === part).map(contentsItem);
    return `${eyebrow(part)}<ul>${items.join('')}</ul>`;
  });
  return `<nav><a href="#contents">Kubeglass manual</a> <a data-app target="_blank">Open the simulator</a></nav>
<div class="manual">
<aside>
<input type="search" aria-label="Search the manual" aria-keyshortcuts="/" placeholder="Search the manual (/)">
<output class="unseen"></output>
<details><summary>Contents</summary>${parts.join('')}</details>
</aside>
<main></main>
</div>`;
}

/**
 * The contents come first, and then the pages in their order there. `filesUrl` is as in `Sources`. Throws if a page or
 * an image is missing. Links aren't checked here, but in manual.test.ts.
 */
export function readManual(root: string, filesUrl?: string): Manual {
  const read = (file: string): string => readFileSync(join(root, file), 'utf8');
  const listed = [{ file: CONTENTS, part: '' }, ...listedIn(read(CONTENTS))].map(({ file, part }) => ({
    id: idOf(file),
    file,
    part,
    title: /^# (.*)/.exec(read(file))?.[1] ?? file,
  }));
  const sources = { root, files: listed.map(({ file }) => file), filesUrl };
  const pages = listed.map((page, at) => {
    const next = listed[at + 1];
    const onward = next ? `<div class="onward">${link(`#${next.id}`, `Next: ${next.title}`)}</div>` : '';
    return { ...page, html: eyebrow(page.part) + renderPage(page.file, sources) + onward };
  });
  return { frame: frameOf(pages), pages };
}
