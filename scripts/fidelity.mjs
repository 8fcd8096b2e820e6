// node scripts/fidelity.mjs: copies every `Differs: …` note from the docstrings in src/ into docs/APPENDIX.md, grouped
// by component. It also lists the `Support` declarations. Run it after you add or change either.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { listItem } from './markdown-list.mjs';
import { root } from './setup.mjs';

const page = join(root, 'docs', 'APPENDIX.md');
const begins = '<!-- Written by scripts/fidelity.mjs from here -->\n';
const ends = '<!-- to here -->\n';

/** Section titles in page order, each with its path prefixes. A file belongs to the first section that matches. */
const chapters = [
  ['kube-apiserver', 'simulation/components/kube-apiserver/'],
  ['Validation, custom resources and CEL', 'simulation/kinds/', 'simulation/apimachinery/'],
  ['etcd', 'simulation/components/etcd/'],
  ['kube-scheduler', 'simulation/components/kube-scheduler/', 'protocol/scenarios/scheduler'],
  ['kube-controller-manager', 'simulation/components/kube-controller-manager/'],
  ['API clients (client-go)', 'simulation/client-go/'],
  ['kubelet', 'simulation/components/kubelet/'],
  [
    'Container runtimes',
    'simulation/components/containerd/',
    'simulation/components/cri-dockerd/',
    'simulation/contracts/cri',
  ],
  ['kube-proxy', 'simulation/components/kube-proxy/'],
  ['metrics-server', 'simulation/components/metrics-server/'],
  ['kubectl and manifests', 'simulation/components/kubectl/', 'yaml/'],
  ['Containers, images, terminal and CoreDNS', 'simulation/userland/', 'simulation/outside/registry/'],
  ['Storage', 'simulation/outside/storage/'],
  ['Cluster setup, networking and cloud', 'simulation/'],
  ['Everything else', ''],
];

/** The `Differs: …` note of a docstring, up to its end or to a following `Source:`. Null if it has none. */
function differenceOf(comment) {
  const text = comment.replace(/\s*\n\s*\*? ?/g, ' ').trim();
  const found = /\bDiffers( in cost only)?(?: from [^:]*?( in cost only)?)?: (.*?)(?: Source: .*)?$/.exec(text);
  return found && ((found[1] ?? found[2]) ? `same behavior at a lower cost: ${found[3]}` : found[3]).replace(/\.$/, '');
}

/** Every note in src/, sorted by file. */
function differences() {
  return readdirSync(join(root, 'src'), { recursive: true })
    .map((file) => String(file).replaceAll('\\', '/'))
    .filter((file) => /\.tsx?$/.test(file) && !file.includes('.test.'))
    .sort()
    .flatMap((file) =>
      [...readFileSync(join(root, 'src', file), 'utf8').matchAll(/\/\*\*(.*?)\*\//gs)].flatMap(([, comment]) => {
        const text = differenceOf(comment);
        return text ? [{ file, text }] : [];
      }),
    );
}

/** The file's path without the section's prefix and the extension. */
const labelOf = (file, folder) =>
  (folder?.endsWith('/') ? file.slice(folder.length) : file.split('/').at(-1)).replace(/\.tsx?$/, '');

/** The generated sections as Markdown. */
export function chaptersOfDifferences() {
  const found = differences().map((difference) => {
    const chapter = chapters.find(([, ...folders]) => folders.some((folder) => difference.file.startsWith(folder)));
    return { ...difference, chapter, folder: chapter.slice(1).find((folder) => difference.file.startsWith(folder)) };
  });
  return chapters
    .map((chapter) => [chapter[0], found.filter((difference) => difference.chapter === chapter)])
    .filter(([, rows]) => rows.length > 0)
    .map(([title, rows]) => {
      const items = rows.map(({ file, folder, text }) =>
        listItem(`[${labelOf(file, folder)}](../src/${file}): ${text}.`),
      );
      return `### ${title}\n\n${items.join('')}`;
    })
    .join('\n');
}

/** The page with its generated sections brought up to date. Throws if the marker comments are missing. */
export function freshPage(text = readFileSync(page, 'utf8')) {
  const from = text.indexOf(begins) + begins.length;
  const to = text.indexOf(ends);
  if (from < begins.length || to < from)
    throw new Error('docs/APPENDIX.md is missing the comments that mark its generated sections');
  return `${text.slice(0, from)}\n${chaptersOfDifferences()}\n${text.slice(to)}`;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const { withSupportList } = await import('../tests/harness/support-list.ts');
  writeFileSync(page, await withSupportList(freshPage()));
}
