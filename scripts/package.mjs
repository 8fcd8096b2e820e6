// Builds what the package holds: dist/, the page, and server/, which needs no packages. npm runs this before it packs (`prepack`), and when somebody
// installs from a git URL (`prepare`). It also runs `prepare` after each `npm install` in a checkout, where `npm start` builds when that is needed.
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import { commandUsages } from '../bin/commands.mjs';
import { dist, ensureBuilt } from './fresh-build.mjs';
import { licences } from './licences-plugin.mjs';
import { bundle } from './run-ts.mjs';
import { root } from './setup.mjs';

/** Whether npm was called in this checkout, and not from where the package is wanted. */
function isCalledHere() {
  const { INIT_CWD } = process.env;
  if (INIT_CWD === undefined) return false;
  const path = relative(root, INIT_CWD);
  return !path.startsWith('..') && !isAbsolute(path);
}

/** Comments and long names add several hundred KB to the packed file. Function names stay, for stack traces. */
const minified = {
  name: 'kubeglass:minified',
  outputOptions: (options) => ({
    ...options,
    comments: false,
    minify: { compress: true, mangle: { keepNames: true } },
  }),
};

/** The library shares its chunks with the server and also runs in browsers, so those chunks must not import from Node.js. */
const portable = {
  name: 'kubeglass:portable',
  enforce: 'pre',
  resolveId(source, importer) {
    return source === 'fflate' ? this.resolve('fflate/browser', importer) : null;
  },
  // By default, `require` would be defined in the runtime chunk, which every other chunk imports.
  outputOptions: (options) => ({
    ...options,
    polyfillRequire: false,
    intro: ({ moduleIds }) =>
      moduleIds.some((id) => /node_modules[\\/]ws[\\/]/.test(id))
        ? "import { createRequire as makeRequire } from 'node:module'; const require = makeRequire(import.meta.url);"
        : '',
  }),
};

const sharedChunks = JSON.parse(readFileSync(join(root, 'scripts/shared-chunks.json'), 'utf8'));

/** Makes the server import the page's or the worker's copy of each module in shared-chunks.json, so that the package has only one. */
function importSharedChunks() {
  const files = readdirSync(join(dist, 'assets'));
  const chunks = new Map(
    Object.entries(sharedChunks).map(([name, source]) => [
      source.startsWith('.') ? join(root, source) : source,
      files.find((file) => file.startsWith(`${name}-`)),
    ]),
  );
  return {
    name: 'kubeglass:import-shared-chunks',
    enforce: 'pre',
    resolveId(source, importer) {
      const id = source.startsWith('.') && importer ? join(importer, '..', source) : source;
      // A subpath import, which package.json defines, is the same from any chunk.
      return chunks.has(id) ? { id: `#assets/${chunks.get(id)}`, external: true } : null;
    },
  };
}

if (process.env.npm_lifecycle_event !== 'prepare' || !isCalledHere()) {
  ensureBuilt();
  const bundled = licences();
  const outDir = join(root, 'server');
  await bundle(join(root, 'src/hosts/node/cli.ts'), {
    outDir,
    plugins: [bundled.plugin(), importSharedChunks(), portable, minified],
    others: { library: join(root, 'src/library/index.ts') },
  });
  copyFileSync(join(root, 'src/library/api.ts'), join(outDir, 'library.d.mts'));
  for (const [name, text] of commandUsages()) writeFileSync(join(outDir, `${name}.usage.txt`), `${text}\n`);
  bundled.write(join(outDir, 'licences.txt'));
}
