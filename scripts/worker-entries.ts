import { join } from 'node:path';
import type { Plugin } from 'vite';

const NEW_WORKER = /new Worker\(new URL\('([^']+)', import\.meta\.url\), \{ type: 'module' \}\)/g;

/** Replaces each expression that starts a worker. `replace` gets the entry's path. Throws if one has another form. */
export function replaceWorkers(code: string, id: string, replace: (entry: string) => string): string {
  if (code.replace(NEW_WORKER, '').includes('new Worker('))
    throw new Error(`${id}: start a worker as in src/simulation-worker.ts`);
  return code.replace(NEW_WORKER, (_match, path: string) => replace(join(id, '..', path)));
}

/** The modules of the page that start a worker. */
export const startsWorker = { id: { include: /\.tsx?$/, exclude: /\/src\/hosts\/node\// }, code: 'new Worker(' };

const PRELOAD_HELPER = '\0vite/preload-helper.js';

/**
 * Makes each worker an entry of the page's build, so that they share chunks. Vite would build it separately, with its
 * own copy of every module.
 */
export const workerEntries: Plugin = {
  name: 'kubeglass:worker-entries',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: startsWorker,
    handler(code, id) {
      const changed = replaceWorkers(code, id, (entry) => {
        const reference = this.emitFile({ type: 'chunk', id: entry });
        return `new Worker(import.meta.ROLLUP_FILE_URL_${reference}, { type: 'module' })`;
      });
      return { code: changed, map: null };
    },
  },
};

/** Vite wraps each `import()` in a helper that needs a window. A worker or Node.js skips it. */
export const headlessImports: Plugin = {
  name: 'kubeglass:headless-imports',
  apply: 'build',
  transform: {
    filter: { id: /preload-helper\.js$/ },
    handler(code, id) {
      if (id !== PRELOAD_HELPER) return undefined;
      const renamed = code.replace('export const __vitePreload =', 'const inWindow =');
      return {
        code: `${renamed};\nexport const __vitePreload = globalThis.window ? inWindow : (load) => load();`,
        map: null,
      };
    },
  },
};
