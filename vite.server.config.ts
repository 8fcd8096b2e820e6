// Builds server/, the package's command and library, which need no other packages. It imports from dist/, so build the
// page first.
import { copyFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, mergeConfig, type Plugin, type UserConfig } from 'vite';
import { commandUsages } from './bin/commands.mjs';
import { defineBuild, dist } from './scripts/fresh-build.mjs';
import { licences } from './scripts/licences-plugin.mjs';
import { importSharedChunks } from './scripts/shared-chunks.ts';

const root = import.meta.dirname;
const server = join(root, 'server');

/** The configuration that bundles a program for Node.js, with its packages, as `outDir/NAME.mjs`. */
export const nodeProgram = (input: Record<string, string>, outDir: string): UserConfig => ({
  root,
  logLevel: 'error',
  publicDir: false,
  define: defineBuild(),
  ssr: { noExternal: true },
  build: {
    ssr: true,
    outDir,
    emptyOutDir: true,
    target: 'node26',
    rolldownOptions: { input, output: { entryFileNames: '[name].mjs' } },
  },
});

/** The library shares its chunks with the server and also runs in browsers, so they must not import from Node.js. */
const portable: Plugin = {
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

const bundled = licences();

const otherFiles: Plugin = {
  name: 'kubeglass:other-files',
  writeBundle() {
    copyFileSync(join(root, 'src/library/api.ts'), join(server, 'library.d.mts'));
    for (const [name, text] of commandUsages()) writeFileSync(join(server, `${name}.usage.txt`), `${text}\n`);
    bundled.write(join(server, 'licences.txt'));
  },
};

export default defineConfig(() =>
  mergeConfig(nodeProgram({ cli: 'src/hosts/node/cli.ts', library: 'src/library/index.ts' }, server), {
    plugins: [bundled.plugin(), importSharedChunks(readdirSync(join(dist, 'assets'))), portable, otherFiles],
    // On Node.js, the browser entry includes the tables of legacy code pages, which nothing here decodes.
    resolve: { alias: { '@exodus/bytes/encoding-browser.js': '@exodus/bytes/encoding-lite.js' } },
    build: {
      // Comments and long names add several hundred KB to the packed file. Function names stay, for stack traces.
      rolldownOptions: { output: { comments: false, minify: { compress: true, mangle: { keepNames: true } } } },
    },
  } satisfies UserConfig),
);
