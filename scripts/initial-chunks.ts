import type { Rolldown } from 'vite';

/** Whether an HTML file imports a module statically, directly or through others. */
function isLoadedBy(page: string, id: string, graph: Rolldown.ChunkingContext): boolean {
  const importers = new Set([id]);
  for (const module of importers) {
    if (module.endsWith(`/${page}`)) return true;
    for (const importer of graph.getModuleInfo(module)?.importers ?? []) importers.add(importer);
  }
  return false;
}

/**
 * The first render's code comes in a few files, which compress better than fifty and take fewer requests. `common` is
 * the part that notes.html needs too, so that a phone doesn't download `page` to show a ballot.
 */
export const initialChunks: Rolldown.CodeSplittingGroup[] = [
  {
    name: (id, graph) => (isLoadedBy('index.html', id, graph) && isLoadedBy('notes.html', id, graph) ? 'common' : null),
    tags: ['$initial'],
    priority: 2,
  },
  {
    name: (id, graph) => (isLoadedBy('index.html', id, graph) ? 'page' : null),
    tags: ['$initial'],
    priority: 1,
    test: /src\/(app\/(?!i18n\/)[a-z-]+|features\/[a-z]+\/page)\//,
  },
];
