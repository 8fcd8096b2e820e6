// What is bundled keeps its licence: the texts of all packages whose code a build holds, in one file beside it.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './setup.mjs';

/** Packages that no module is imported from, and whose words are in our generated files all the same. */
const quoted = ['kubernetes-types', 'kubernetes-models'].map((name) => join(root, 'node_modules', name));
/** Packages that the fonts in src/app/ui/fonts are generated from. */
const typefaces = ['inter', 'jetbrains-mono'].map((name) => join(root, 'node_modules', '@fontsource-variable', name));
const wanted = /^(licen[cs]e|copying|notice)/i;

const mit = `Permission is hereby granted, free of charge, to any person obtaining a copy of this software and associated documentation files (the "Software"), to deal in the Software without restriction, including without limitation the rights to use, copy, modify, merge, publish, distribute, sublicense, and/or sell copies of the Software, and to permit persons to whom the Software is furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY, FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM, OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE SOFTWARE.`;

/** The folder of the package that a module belongs to; undefined for code of our own and for node_modules/.cache. */
const packageOf = (id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/.][^/]*(?=\/)/.exec(id.replaceAll('\\', '/'))?.[0];

function entryOf(folder) {
  const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const texts = readdirSync(folder)
    .filter((file) => wanted.test(file))
    .sort()
    .map((file) => readFileSync(join(folder, file), 'utf8').trim());
  const maker = (typeof author === 'string' ? author : author?.name) ?? `the authors of ${name}`;
  if (texts.length === 0) texts.push(usualText(license, maker, name));
  return `${name} ${version} (${license ?? 'see below'})\n\n${texts.join('\n\n')}\n`;
}

/** For packages that name their licence and leave its text out. */
function usualText(license, maker, name) {
  if (license === 'Apache-2.0') return readFileSync(join(root, 'LICENSE'), 'utf8').trim();
  if (license === 'MIT') return `Copyright (c) ${maker}\n\n${mit}`;
  throw new Error(
    `${name} is bundled and carries no licence text; scripts/licences-plugin.mjs knows none for ${license}`,
  );
}

/**
 * Collects over any number of builds, then writes once.
 * @returns {{ plugin: () => import('vite').Plugin, write: (file: string) => void }} `plugin` for each build; `write` when all have ended
 */
export function licences() {
  const folders = new Set([...quoted, ...typefaces]);
  const plugin = () => ({
    name: 'kubeglass:licences',
    apply: 'build',
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle))
        for (const id of file.type === 'chunk' ? file.moduleIds : []) {
          const folder = id.startsWith('\0') ? undefined : packageOf(id);
          if (folder !== undefined) folders.add(folder);
        }
    },
  });
  const write = (file) => {
    const entries = [...new Set([...folders].map(entryOf))].sort();
    const head = 'Kubeglass is licensed under Apache-2.0. It holds code of these packages:\n';
    writeFileSync(file, [head, ...entries].join(`\n${'─'.repeat(80)}\n\n`));
  };
  return { plugin, write };
}
