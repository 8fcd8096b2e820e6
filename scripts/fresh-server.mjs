// The server of the present sources, for bin/kubeglass.mjs in a checkout.
import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensureBuilt } from './fresh-build.mjs';
import { bundle } from './run-ts.mjs';
import { ensureReady, root } from './setup.mjs';

/**
 * Installs and builds what is missing. Throws when that fails.
 * @param {{ page: boolean, threads?: boolean }} wanted `page`: whether dist/ is needed too. `threads`: whether worker
 *   threads will load the bundle, which then stays until the process exits
 * @returns {Promise<typeof import('../src/hosts/node/main.ts')>}
 */
export async function freshServer({ page, threads = false }) {
  ensureReady();
  if (page) ensureBuilt();
  const file = await bundle(join(root, 'src/hosts/node/main.ts'));
  try {
    return await import(pathToFileURL(file).href);
  } finally {
    const remove = () => rmSync(dirname(file), { recursive: true, force: true });
    if (threads) process.once('exit', remove);
    else remove();
  }
}
