import { writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { build, normalizePath, type Plugin } from 'vite';
import { filesUnder, hashFiles } from '../../scripts/fresh-build.mjs';
import { cachedBuild } from '../../scripts/fresh-server.mjs';

const root = normalizePath(join(import.meta.dirname, '../..'));

/** Each bundle's source folders. They import only each other, so no module is loaded twice. */
const bundles = { protocol: ['src/protocol', 'src/yaml'], simulation: ['src/simulation'] };

const sourcesOf = (folders: readonly string[]): string[] =>
  folders.flatMap((path) => filesUnder(root, path) as string[]).map(normalizePath);

const fingerprint = (): string =>
  hashFiles(root, [
    'package.json',
    'package-lock.json',
    'tests/harness/simulation-bundle.ts',
    ...sourcesOf(Object.values(bundles).flat()),
  ]);

/** Each entry exports every module under its path. The simulation's includes `preload.ts`. */
async function buildBundles(outDir: string): Promise<void> {
  const input = Object.entries(bundles).map(([name, folders]) => {
    const lines = sourcesOf(folders)
      .filter((file) => file.endsWith('.ts'))
      .map((file) => `export * as ${JSON.stringify(file)} from ${JSON.stringify(`${root}/${file}`)};\n`);
    writeFileSync(join(outDir, `${name}.js`), lines.join(''));
    return join(outDir, `${name}.js`);
  });
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    // The features build on the protocol's schemas, so they need the same zod.
    ssr: { noExternal: true, external: ['zod'] },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: false,
      sourcemap: true,
      target: 'node26',
      rolldownOptions: { input, output: { entryFileNames: '[name].mjs', chunkFileNames: 'part-[name].mjs' } },
    },
  });
}

function bundleOf(id: string): string | undefined {
  if (!/(?<!\.test|\.bench)\.ts$/.test(id)) return undefined;
  return Object.entries(bundles).find(([, folders]) => folders.some((path) => id.startsWith(`${root}/${path}/`)))?.[0];
}

let built: Promise<string> | undefined;

/**
 * Serves the simulation and the protocol to tests from bundles, which load several times as fast as their many files.
 * Tests import single files as usual. Only a test that imports from the simulation loads it, with every lazy module.
 */
export const simulationBundle: Plugin = {
  name: 'kubeglass:simulation-bundle',
  enforce: 'pre',
  configureVitest: ({ defineCacheKeyGenerator }) =>
    // The bundle's folder changes with any of its files, so these modules can't be cached by their own content.
    // Nor can a glob, which Vitest itself notices only if it has no type argument.
    defineCacheKeyGenerator(({ id, sourceCode }) =>
      bundleOf(id) || sourceCode.includes('import.meta.glob<') ? false : undefined,
    ),
  async load(id) {
    const name = bundleOf(id);
    if (!name) return undefined;
    built ??= cachedBuild(join(root, 'node_modules/.cache/kubeglass/tests'), fingerprint, buildBundles);
    const bundle = JSON.stringify(normalizePath(join(await built, `${name}.mjs`)));
    // JavaScript has no syntax that re-exports a namespace's members, so this calls the module runner's own function.
    return `import * as all from ${bundle};\n__vite_ssr_exportAll__(all[${JSON.stringify(posix.relative(root, id))}]);`;
  },
};
