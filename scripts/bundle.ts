import { basename, join } from 'node:path';
import { build } from 'vite';
import { defineBuild } from './fresh-build.mjs';
import { root } from './setup.mjs';

/**
 * Bundles a program for Node.js with its packages, and leaves it readable. Returns its path in `outDir`, which is emptied
 * first. Only a program that uses `import.meta.glob`, or whose start or memory is measured, needs this.
 */
export async function bundle(entry: string, outDir: string): Promise<string> {
  const name = basename(entry, '.ts');
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    define: defineBuild(),
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: true,
      target: 'node26',
      rolldownOptions: { input: { [name]: entry }, output: { entryFileNames: '[name].mjs' } },
    },
  });
  return join(outDir, `${name}.mjs`);
}
