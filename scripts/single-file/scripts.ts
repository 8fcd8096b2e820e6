// Bundles the single file's scripts. On file://, browsers load no modules or workers from other files.
import react from '@vitejs/plugin-react';
import { join } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';
import { browserTargets } from '../browser-targets.ts';
import { defineBuild } from '../fresh-build.mjs';
import { lessonCatalog } from '../lesson-catalog-plugin.ts';
import { manual } from '../manual/plugin.ts';
import { root } from '../setup.mjs';
import { treeshake } from '../treeshake.ts';
import { replaceWorkers, startsWorker } from '../worker-entries.ts';

const SIMULATION = join(root, 'src/hosts/worker/worker.ts');

/**
 * Starts each worker from a blob. They are classic workers, because Chromium refuses module workers on file://. The
 * simulation is a script of its own, whose address unpack.ts provides.
 */
const inlineWorkers: Plugin = {
  name: 'kubeglass:inline-workers',
  enforce: 'pre',
  transform: {
    filter: startsWorker,
    handler(code, id) {
      const imports: string[] = [];
      const changed = replaceWorkers(code, id, (entry) => {
        if (entry === SIMULATION) return 'new Worker(window.kubeglassWorkerUrl)';
        imports.push(`import InlineWorker${imports.length} from ${JSON.stringify(`${entry}?worker&inline`)};`);
        return `new InlineWorker${imports.length - 1}()`;
      });
      return `${changed}\n${imports.join('\n')}`;
    },
  },
};

interface Bundle {
  readonly script: string;
  readonly style: string;
}

async function bundle(input: string, format: 'es' | 'iife'): Promise<Bundle> {
  const built = await build({
    root,
    configFile: false,
    mode: 'single-file',
    logLevel: 'warn',
    publicDir: false,
    plugins: format === 'es' ? [inlineWorkers, react(), lessonCatalog, manual] : [],
    define: defineBuild(),
    worker: { format: 'iife', rolldownOptions: { treeshake, output: { codeSplitting: false } } },
    build: {
      target: browserTargets,
      write: false,
      cssCodeSplit: false,
      modulePreload: false,
      reportCompressedSize: false,
      chunkSizeWarningLimit: Infinity,
      assetsInlineLimit: Infinity,
      // A library's lazy modules don't get Vite's helper, which needs a window.
      ...(format === 'iife' && { lib: { entry: input, formats: [format], name: 'kubeglass' } }),
      rolldownOptions: {
        input,
        treeshake,
        output: { codeSplitting: false },
        checks: { pluginTimings: false, moduleLevelDirective: false },
      },
    },
  });
  const files = ([built].flat()[0] as Rolldown.RolldownOutput).output;
  const [script, style, ...others] = files.map((file) => (file.type === 'chunk' ? file.code : String(file.source)));
  if (others.length > 0) throw new Error(`the single file can't hold ${files.map((file) => file.fileName).join(', ')}`);
  return { script: script!, style: style ?? '' };
}

/** Rejects if a script needs a file that can't be inlined. */
export async function bundleScripts(): Promise<Record<'page' | 'worker' | 'first' | 'unpack', Bundle>> {
  const [page, worker, first, unpack] = await Promise.all([
    bundle(join(root, 'src/single-file.ts'), 'es'),
    bundle(SIMULATION, 'iife'),
    bundle(join(root, 'src/first-script.ts'), 'iife'),
    bundle(join(import.meta.dirname, 'unpack.ts'), 'iife'),
  ]);
  return { page, worker, first, unpack };
}
