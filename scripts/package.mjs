// Builds what the package holds: dist/, the page, and server/, which needs no packages. npm runs this before it packs (`prepack`), and when somebody
// installs from a git URL (`prepare`). It also runs `prepare` after each `npm install` in a checkout, where `npm start` builds when that is needed.
import { readdirSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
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

/** The API documentation is 125 KB of the packed file, so the server imports the worker's copy instead of its own. */
const sharedDocumentation = {
  name: 'kubeglass:shared-documentation',
  enforce: 'pre',
  async resolveId(source, importer) {
    if (!source.endsWith('/descriptions.ts')) return null;
    const { id } = await this.resolve(source, importer);
    if (!id.endsWith('/kinds/schema/descriptions.ts')) return null;
    const file = readdirSync(join(dist, 'assets')).find((name) => /^descriptions-.*\.js$/.test(name));
    // A subpath import, which package.json defines, is the same from any chunk.
    return { id: `#assets/${file}`, external: true };
  },
};

if (process.env.npm_lifecycle_event !== 'prepare' || !isCalledHere()) {
  ensureBuilt();
  const bundled = licences();
  const outDir = join(root, 'server');
  await bundle(join(root, 'src/hosts/node/main.ts'), {
    outDir,
    plugins: [bundled.plugin(), sharedDocumentation, minified],
  });
  bundled.write(join(outDir, 'licences.txt'));
}
