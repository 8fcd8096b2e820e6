// Builds the part of docs/APPENDIX.md that lists every `Support` declaration. `node scripts/fidelity.mjs` writes it.
import { listItem } from '../../scripts/markdown-list.mjs';
import { splitNames, Support } from '../../src/simulation/contracts/support.ts';

const BEGINS = '<!-- Written from the Support declarations from here -->\n';
const ENDS = '<!-- end of the declarations -->\n';

/** The exports of every file named `…support.ts`, by its path relative to docs/. */
type Modules = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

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
export function withSupportList(page: string, modules: Modules): string {
  const [from, to] = [page.indexOf(BEGINS), page.indexOf(ENDS)];
  if (from < 0 || to < from) throw new Error('docs/APPENDIX.md is missing the comments that mark its declarations');
  const sections = Object.keys(modules)
    .sort()
    .flatMap((path) =>
      Object.entries(modules[path]!)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .flatMap(([, value]) => (value instanceof Support ? [`${section(path, value)}\n`] : [])),
    );
  return `${page.slice(0, from + BEGINS.length)}\n${sections.join('')}${page.slice(to)}`;
}
