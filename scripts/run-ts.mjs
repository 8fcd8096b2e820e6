// node scripts/run-ts.mjs FILE.ts [ARGUMENT…]: bundles a TypeScript entry and its imports, then runs it in Node.
// A bundle starts faster than the sources, and is what a bench should measure.
import { spawnSync } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { defineBuild } from './fresh-build.mjs';
import { ensureReady, root } from './setup.mjs';

const ownFolder = join(root, 'node_modules', '.cache', 'kubeglass', 'run', String(process.pid));

/**
 * @param {string} entry
 * @param {{ outDir?: string, plugins?: import('vite').Plugin[], others?: Record<string, string> }} [options] outDir: emptied first; default: one of this process, which the caller removes.
 *   others: more entries by name, which share their chunks with the first
 * @returns {Promise<string>} the bundle's path in it
 */
export async function bundle(entry, { outDir = ownFolder, plugins = [], others = {} } = {}) {
  const { build } = await import('vite');
  const name = basename(entry, '.ts');
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins,
    define: defineBuild(),
    // Packages other than Node's own are bundled too.
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: true,
      target: 'node26',
      minify: false,
      rollupOptions: {
        input: { [name]: resolve(entry), ...others },
        output: { entryFileNames: '[name].mjs', format: 'es' },
      },
    },
  });
  return join(outDir, `${name}.mjs`);
}

/** Bundles and runs; answers the exit code. `nodeArgs` stand before the file, such as `--expose-gc`. */
export async function runTs(entry, args, nodeArgs = [], plugins = []) {
  const file = await bundle(entry, { plugins });
  try {
    return spawnSync(process.execPath, [...nodeArgs, file, ...args], { stdio: 'inherit' }).status ?? 1;
  } finally {
    rmSync(dirname(file), { recursive: true, force: true });
  }
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const words = process.argv.slice(2);
  const at = words.findIndex((word) => !word.startsWith('--'));
  if (at < 0 || !existsSync(words[at])) {
    console.error('usage: node scripts/run-ts.mjs [NODE OPTIONS] FILE.ts [ARGUMENT…]');
    process.exitCode = 1;
  } else {
    ensureReady();
    process.exitCode = await runTs(words[at], words.slice(at + 1), words.slice(0, at));
  }
}
