// Builds the part of docs/APPENDIX.md that lists every `Support` declaration. `node scripts/fidelity.mjs` writes it.
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { listItem } from '../../scripts/markdown-list.mjs';
import { splitNames, Support } from '../../src/simulation/contracts/support.ts';

const BEGINS = '<!-- Written from the Support declarations from here -->\n';
const ENDS = '<!-- end of the declarations -->\n';

const code = (names: string): string =>
  splitNames(names)
    .map((name) => `\`${name}\``)
    .join(', ');

function section(path: string, { declaration }: Support): string {
  const { title, implemented, inert, noted = {}, unsupported = {} } = declaration;
  const items = [
    `[Implemented](${path}): ${declaration.implementedText ?? `${splitNames(implemented).length} entries`}.`,
    ...(inert ? [`Nothing to simulate: ${code(inert)}.`] : []),
    ...Object.entries(noted).map(([names, consequence]) => `Note (${consequence}): ${code(names)}.`),
    ...Object.entries(unsupported).map(([names, consequence]) => `Error (${consequence}): ${code(names)}.`),
  ];
  return `### ${title}\n\n${items.map((item) => listItem(item)).join('')}`;
}

/** The page with its list of declarations brought up to date. Throws if the marker comments are missing. */
export async function withSupportList(page: string): Promise<string> {
  const [from, to] = [page.indexOf(BEGINS), page.indexOf(ENDS)];
  if (from < 0 || to < from) throw new Error('docs/APPENDIX.md is missing the comments that mark its declarations');
  const files = globSync('src/simulation/**/*support.ts', { cwd: join(import.meta.dirname, '../..') });
  const sections: string[] = [];
  for (const file of files.map((path) => path.replaceAll('\\', '/')).sort()) {
    const exported = Object.entries((await import(/* @vite-ignore */ `../../${file}`)) as object);
    for (const [, value] of exported.sort(([a], [b]) => (a < b ? -1 : 1)))
      if (value instanceof Support) sections.push(`${section(`../${file}`, value)}\n`);
  }
  return `${page.slice(0, from + BEGINS.length)}\n${sections.join('')}${page.slice(to)}`;
}
