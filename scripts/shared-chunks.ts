// The page, the simulation worker and the packaged server are built separately, so each would have its own copy of a
// library. Each module in shared-chunks.json gets one file with stable exports instead. The name's prefix says which
// build emits it. The page imports the worker's files, and the server (vite.server.config.ts) imports both kinds.
import { basename, join } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import sharedChunks from './shared-chunks.json' with { type: 'json' };

const importer = join(import.meta.dirname, '../package.json');

type Build = 'page' | 'worker' | 'layout.worker';

const chunksOf = (...builds: Build[]) =>
  Object.entries(sharedChunks).filter(([name]) => builds.some((build) => name.startsWith(`${build}.`)));

function emit(context: Rolldown.PluginContext, build: Build): void {
  for (const [name, id] of chunksOf(build))
    context.emitFile({ type: 'chunk', name, id, importer, preserveSignature: 'strict' });
}

/** The worker's file for each shared module. Vite builds workers before it renders the page's chunks. */
const workerFiles = new Map<string, string>();

/**
 * For the workers' builds. The names must sort after the worker's own file, because Vite starts the first entry.
 * built-worker.slow.test.ts checks.
 */
export const workerChunks = (): Plugin => ({
  name: 'kubeglass:worker-chunks',
  buildStart({ input }) {
    if (Object.values(input).some((entry) => entry.endsWith('/hosts/worker/worker.ts'))) emit(this, 'worker');
    if (Object.values(input).some((entry) => entry.endsWith('/layout.worker.ts'))) emit(this, 'layout.worker');
  },
  generateBundle(_options, bundle) {
    for (const [name, id] of chunksOf('worker', 'layout.worker')) {
      const file = Object.values(bundle).find((output) => output.name === name);
      if (file) workerFiles.set(id, `./${basename(file.fileName)}`);
    }
  },
});

/** For the page's build. */
export const pageChunks: Plugin = {
  name: 'kubeglass:page-chunks',
  apply: 'build',
  enforce: 'pre',
  buildStart() {
    emit(this, 'page');
  },
  resolveId: (source) =>
    chunksOf('worker', 'layout.worker').some(([, id]) => id === source)
      ? { id: source, external: true, moduleSideEffects: false }
      : null,
  outputOptions: (options) => ({
    ...options,
    paths(id) {
      const file = workerFiles.get(id);
      if (file === undefined) throw new Error(`The page imports ${id}, but the worker's build has no file for it.`);
      return file;
    },
  }),
};

/** For the server's build. `files` are the names in dist/assets. */
export function importSharedChunks(files: readonly string[]): Plugin {
  const chunks = new Map(
    Object.entries(sharedChunks).map(([name, source]) => [
      source.startsWith('.') ? join(importer, '..', source) : source,
      files.find((file) => file.startsWith(`${name}-`)),
    ]),
  );
  return {
    name: 'kubeglass:import-shared-chunks',
    enforce: 'pre',
    resolveId(source, from) {
      const id = source.startsWith('.') && from ? join(from, '..', source) : source;
      // A subpath import, which package.json defines, is the same from any chunk.
      return chunks.has(id) ? { id: `#assets/${chunks.get(id)}`, external: true } : null;
    },
  };
}
