import { basename, join } from 'node:path';
import { build } from 'vite';
import { nodeProgram } from '../vite.server.config.ts';

/**
 * Bundles a program for Node.js like the package's server, but readable. Returns its path in `outDir`, which is emptied
 * first. Only a program that uses `import.meta.glob`, or whose start or memory is measured, needs this.
 */
export async function bundle(entry: string, outDir: string): Promise<string> {
  const name = basename(entry, '.ts');
  await build({ ...nodeProgram({ [name]: entry }, outDir), configFile: false });
  return join(outDir, `${name}.mjs`);
}
