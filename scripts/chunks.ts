// Left alone, the bundler writes a file for each combination of importers, and a lesson loads hundreds. Here, what is
// used together shares a file. See "Chunks" in docs/designs/README.md.
import type { Plugin, Rolldown } from 'vite';
import { mergedChunks } from './merged-chunks.ts';
import { ModuleGraph } from './module-graph.ts';

/**
 * The chunks of the opening and of the first click, with the modules that each starts from. A module goes into the
 * first one that imports it.
 */
const EARLY_CHUNKS = {
  page: /\/index\.html$/,
  simulation: /\/(worker\/simulation|commands\/stand-ins|generated\/later-fields)\.ts$/,
  'initial-en': /\/(i18n\/en\/index|text\/en\/initial)\.ts$/,
  'initial-ko': /\/(i18n\/ko\/index|text\/ko\/initial)\.ts$/,
  opening: /\/(Travelers|shell\/Notices|MultiSelectBar)\.tsx$|\/app\/offline\.ts$|\/idb\/build\/index\.js$/,
  commands: /\/protocol\/commands\/commands\.ts$/,
  terms: /\/Glossed\.tsx$/,
  'glossary-en': /\/en\/glossary\.ts$/,
  'glossary-ko': /\/ko\/glossary\.ts$/,
  controls: /\/app\/ui\/(Menu|Select|Dialog)\.tsx$/,
  'lazy-en': /\/en\/(lazy|goal|task-tests)\.ts$/,
  'lazy-ko': /\/ko\/(lazy|goal|task-tests)\.ts$/,
};

/** The lazy modules that a short lesson loads. */
const LESSON =
  /\/(kubectl-module|restore|later-kinds|logic\/(read|translate)|lesson\/page\/(open\/link|listings)|checklists|Lesson|ObjectLayerNode)\.tsx?$/;

/** What notes.html loads. A phone that shows a ballot gets no other code. */
const BALLOT = /\/notes\.html$|\/(en|ko)\/(index|initial|lazy)\.ts$/;
const PAGES = /\.html$/;
const WORKERS = /\/src\/(hosts\/worker\/|app\/.*[.-])worker\.ts$/;
const NODE = /\/src\/(hosts\/node\/cli|library\/index)\.ts$/;
/** These start the page or the worker when they run, so they stay in their entries' chunks. */
const STARTERS = /\.html$|\/src\/(main\.tsx$|hosts\/worker\/)/;

interface Plan {
  /** The chunk of each module that the bundler doesn't place itself. */
  readonly names: ReadonlyMap<string, string>;
  readonly inBrowser: ReadonlySet<string>;
  /** The modules that a worker or Node.js can load. */
  readonly headless: ReadonlySet<string>;
}

function plan(graph: ModuleGraph): Plan {
  const inPage = graph.reachableFrom(graph.find(PAGES));
  const inWorker = graph.reachableFrom(graph.find(WORKERS));
  const headless = inWorker.union(graph.reachableFrom(graph.find(NODE)));
  const ballot = graph.loadedBy(graph.find(BALLOT));
  // A worker can't run the page's modules, and the page shouldn't have to compile the simulation.
  const hostsOf = (id: string): string => (!headless.has(id) ? 'page' : inPage.has(id) ? 'both' : 'headless');
  const names = new Map<string, string>();
  for (const [name, roots] of Object.entries(EARLY_CHUNKS))
    for (const id of graph.loadedBy(graph.find(roots))) {
      const use = (name === 'page' || name === 'simulation') && ballot.has(id) ? 'common' : name;
      names.getOrInsert(id, hostsOf(id) === 'both' ? `${use}.shared` : use);
    }

  const early = new Set(names.keys());
  const lesson = graph.loadedBy(graph.find(LESSON)).difference(early).difference(ballot);
  const loads = [...graph.lazyModules()]
    .map((id) => graph.loadedBy([id], early))
    .filter((load) => !load.isDisjointFrom(lesson));
  const code = [...lesson].filter((id) => !id.endsWith('.css'));
  const kinds = new Map(code.map((id) => [id, hostsOf(id)]));
  for (const id of lesson) names.set(id, 'lesson');
  for (const [index, modules] of mergedChunks(graph, kinds, loads).entries())
    for (const id of modules) names.set(id, `lesson.${index}`);

  for (const id of graph.find(STARTERS)) names.delete(id);
  return { names, headless, inBrowser: inPage.union(inWorker) };
}

/** Decides which chunk a module goes into, and whether the chunk is for `assets/` or only for `server/`. */
export function chunks(): Plugin {
  let planned: Plan;
  const headlessFiles = new Set<string>();
  const isForServer = ({ moduleIds }: Rolldown.PreRenderedChunk): boolean =>
    moduleIds.some((id) => planned.headless.has(id) && !planned.inBrowser.has(id));
  const groups = [{ name: (id: string) => planned.names.get(id) ?? null, includeDependenciesRecursively: false }];
  return {
    name: 'kubeglass:chunks',
    apply: 'build',
    config: () => ({
      build: {
        // Only a page can preload, and the lists would add to the first download.
        modulePreload: {
          resolveDependencies: (_file, needed, { hostId }) => (headlessFiles.has(hostId) ? [] : needed),
        },
        rolldownOptions: {
          output: {
            codeSplitting: { groups },
            chunkFileNames: (chunk) => `${isForServer(chunk) ? 'server' : 'assets'}/[name]-[hash].js`,
          },
        },
      },
    }),
    buildEnd(error) {
      if (error) return;
      const ids = [...this.getModuleIds()].sort();
      planned = plan(new ModuleGraph(new Map(ids.map((id) => [id, this.getModuleInfo(id)!]))));
    },
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && file.moduleIds.some((id) => planned.headless.has(id)))
          headlessFiles.add(file.fileName);
    },
  };
}
