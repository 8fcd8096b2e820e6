// Builds the whole page as one HTML file. On file://, browsers load no modules or workers from other files.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin, type PluginOption, type Rolldown } from 'vite';
import { styleNonce } from '../src/app/ui/style-nonce.ts';
import { browserTargets } from './browser-targets.ts';
import { defineBuild } from './fresh-build.mjs';

const root = join(import.meta.dirname, '..');

interface Options {
  readonly plugins: PluginOption[];
  readonly treeshake: Rolldown.InputOptions['treeshake'];
  /** The Content Security Policy of index.html. */
  readonly policy: string;
  /** The license texts of the bundled packages. */
  readonly licenses: string;
}

const NEW_WORKER = /new Worker\(new URL\('([^']+)', import\.meta\.url\), \{ type: 'module' \}\)/g;

/** Starts each worker from a blob. They are classic workers, because Chromium refuses module workers on file://. */
const inlineWorkers: Plugin = {
  name: 'kubeglass:inline-workers',
  enforce: 'pre',
  transform: {
    filter: { id: /\/src\/.*\.tsx?$/, code: 'new Worker(' },
    handler(code, id) {
      const imports: string[] = [];
      const changed = code.replace(NEW_WORKER, (_match, path: string) => {
        imports.push(`import InlineWorker${imports.length} from '${path}?worker&inline';`);
        return `new InlineWorker${imports.length - 1}()`;
      });
      if (changed.includes('new Worker(')) throw new Error(`${id}: start a worker as in src/simulation-worker.ts`);
      return `${changed}\n${imports.join('\n')}`;
    },
  },
};

async function bundle({ plugins, treeshake }: Options): Promise<{ script: string; style: string }> {
  const output = { codeSplitting: false };
  const built = await build({
    root,
    configFile: false,
    mode: 'single-file',
    logLevel: 'warn',
    publicDir: false,
    plugins: [inlineWorkers, ...plugins],
    define: defineBuild(),
    worker: { format: 'iife', rolldownOptions: { treeshake, output } },
    build: {
      target: browserTargets,
      write: false,
      cssCodeSplit: false,
      modulePreload: false,
      reportCompressedSize: false,
      chunkSizeWarningLimit: Infinity,
      assetsInlineLimit: Infinity,
      rolldownOptions: {
        input: join(root, 'src/single-file.ts'),
        treeshake,
        output,
        checks: { pluginTimings: false, moduleLevelDirective: false },
      },
    },
  });
  const files = ([built].flat()[0] as Rolldown.RolldownOutput).output;
  const [script, style, ...others] = files.map((file) => (file.type === 'chunk' ? file.code : String(file.source)));
  if (others.length > 0) throw new Error(`the single file can't hold ${files.map((file) => file.fileName).join(', ')}`);
  return { script: script!, style: style! };
}

/** In a script element, `</script` and `<!--` end the element or change how it is parsed. */
const escapeScript = (code: string): string => code.replace(/<(?=\/script|!--)/gi, '\\x3C');

/** Returns the text of the file. Throws if the page needs a file that can't be inlined. */
export async function buildSingleFile(options: Options): Promise<string> {
  const { script, style } = await bundle(options);
  const code = escapeScript(script);
  const hash = createHash('sha256').update(code).digest('base64');
  const policy = options.policy
    .replace("script-src 'self'", `script-src 'sha256-${hash}'`)
    .replace("font-src 'self'", 'font-src data:');
  const icon = readFileSync(join(root, 'public/favicon.svg')).toString('base64');
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<link rel="icon" href="data:image/svg+xml;base64,${icon}">
<title>Kubeglass</title>
<style nonce="${styleNonce}">${style}</style>
</head>
<body>
<div id="root"></div>
<noscript>Kubeglass needs JavaScript.</noscript>
<script type="module">${code}</script>
<script type="text/plain" id="licenses">${escapeScript(options.licenses)}</script>
</body>
</html>
`;
}
