import react from '@vitejs/plugin-react';
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build, defineConfig, type InlineConfig, type Plugin, type Rolldown } from 'vite';
import { browserTargets } from './scripts/browser-targets.ts';
import { chunks } from './scripts/chunks.ts';
import { defineBuild } from './scripts/fresh-build.mjs';
import { lessonCatalog } from './scripts/lesson-catalog-plugin.ts';
import { isLessonPageFile } from './scripts/lesson-pages/addresses.ts';
import { lessonPages } from './scripts/lesson-pages/plugin.ts';
import { licences } from './scripts/licences-plugin.mjs';
import { manual } from './scripts/manual/plugin.ts';
import { serverEntries } from './scripts/server-entries.ts';
import { treeshake } from './scripts/treeshake.ts';
import { headlessImports, workerEntries } from './scripts/worker-entries.ts';
import { styleNonce } from './src/app/ui/style-nonce.ts';

/** Collects the licenses of the packages in the page, its workers and the server. */
const bundled = licences();

const dist = join(import.meta.dirname, 'dist');

/** What the built page may load: its own code only. See docs/designs/README.md, "Content Security Policy". */
const contentSecurityPolicy = [
  "default-src 'none'",
  "script-src 'self'",
  `style-src 'self' 'nonce-${styleNonce}'`,
  "img-src 'self' data: blob:",
  "font-src 'self'",
  // For the files that the user allows the page to fetch.
  "connect-src 'self' https: http://localhost:* http://127.0.0.1:*",
  "worker-src 'self' blob:",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

// Only in the build: the development server injects inline scripts for hot reloading.
const policyMeta: Plugin = {
  name: 'kubeglass:content-security-policy',
  apply: 'build',
  transformIndexHtml: () => [
    {
      tag: 'meta',
      attrs: { 'http-equiv': 'Content-Security-Policy', content: contentSecurityPolicy },
      injectTo: 'head-prepend',
    },
  ],
};

/**
 * Returns a template with preload links for a language's text. The browser fetches them once `first-script.ts` takes
 * them out of the template.
 */
function wordsOf(language: string, chunks: readonly Rolldown.OutputChunk[]): string {
  const files = chunks.filter(({ name }) => name.startsWith(`initial-${language}`)).map(({ fileName }) => fileName);
  const links = files.map((file) => `<link rel="modulepreload" crossorigin href="./${file}">`);
  return `<template id="words-${language}">${links.join('')}</template>`;
}

/** Runs a script in another process, and rejects with its output if it fails. */
const run = (...words: string[]) => promisify(execFile)(process.execPath, words, { cwd: import.meta.dirname });

const MODULES = /<script type="module".*?<\/script>|<link rel="modulepreload".*?>/g;

/** Inserts `src/first-script.ts` before the page's own scripts, and passes it the worker's URL. That file explains why. */
const simulationFirst: Plugin = {
  name: 'kubeglass:simulation-first',
  apply: 'build',
  async buildStart() {
    const built = await build(plainScript('src/first-script.ts', 'first-script.js', { write: false }));
    const { code } = ([built].flat()[0] as Rolldown.RolldownOutput).output[0];
    this.emitFile({ type: 'asset', name: 'first-script.js', source: code });
  },
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle = {}, filename }) => {
      if (!filename.endsWith('index.html')) return html;
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const named = (name: string) => Object.keys(bundle).find((file) => file.startsWith(`assets/${name}-`));
      const first = `<script src="./${named('first-script')}" data-worker="./${named('worker')}"></script>`;
      const fonts = Object.keys(bundle)
        .filter((file) => /-basic-.*\.woff2$/.test(file))
        .map((file) => `<link rel="preload" as="font" crossorigin href="./${file}">`);
      const lines = [...fonts, wordsOf('en', chunks), wordsOf('ko', chunks), first, '$&'];
      // The first picture needs only the style sheets, so the modules yield the network and the CPU to them.
      const modules = html.match(MODULES)!.join('').replaceAll(' crossorigin', ' fetchpriority="low"$&');
      return html
        .replace(MODULES, '')
        .replace('<link rel="stylesheet"', lines.join('\n    '))
        .replace('</body>', `${modules}$&`);
    },
  },
};

/**
 * Tells V8 to compile these files in the background while they download, instead of function by function on the main
 * thread. Other engines ignore the hint.
 */
const compileHints: Plugin = {
  name: 'kubeglass:compile-hints',
  apply: 'build',
  generateBundle: {
    // The hint works only on the first line, so add it after Vite has inserted its own first line.
    order: 'post',
    handler(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && /^(index|(common|page)(\.shared)?)$/.test(file.name))
          file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
    },
  },
};

/** Lists the built files. Those with a content hash in their name need no revision. */
function builtFiles(folder: string): { readonly url: string; readonly revision: string | null }[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter(
    (entry) => entry.isFile() && !/\.map$|^service-worker/.test(entry.name),
  );
  return files.map((entry) => {
    const path = join(entry.parentPath, entry.name);
    const url = path.slice(folder.length + 1).replaceAll('\\', '/');
    return {
      url,
      revision: url.startsWith('assets/')
        ? null
        : createHash('sha256').update(readFileSync(path)).digest('hex').slice(0, 16),
    };
  });
}

/**
 * The build configuration for a classic script. Some browsers don't support module service workers, and some hosts
 * don't allow other sites to load modules.
 */
function plainScript(entry: string, name: string, { define = {}, write = true } = {}): InlineConfig {
  return {
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: [bundled.plugin()],
    define: { ...define, 'process.env.NODE_ENV': '"production"' },
    build: {
      target: browserTargets,
      write,
      outDir: dist,
      emptyOutDir: false,
      copyPublicDir: false,
      lib: { entry, formats: ['iife'], name: 'kubeglass', fileName: () => name },
    },
  };
}

/** Builds the service worker once all the files that it caches exist, and then the embed element. */
const scripts: Plugin = {
  name: 'kubeglass:scripts',
  apply: 'build',
  async closeBundle() {
    // It replaces global names, so it can't run in this process.
    await run('scripts/first-picture/main.ts', join(dist, 'index.html'));
    // The articles are large, and the package has none, so the app doesn't keep them for offline use.
    const appFiles = builtFiles(dist).filter(({ url }) => !isLessonPageFile(url));
    const define = { BUILT_FILES: JSON.stringify(appFiles) };
    await build(plainScript('src/offline/service-worker.ts', 'service-worker.js', { define }));
    await build(plainScript('src/embed/main.ts', 'stage.js'));
    // This file contains only types, so it can serve as its own declaration file.
    copyFileSync('src/embed/stage.ts', join(dist, 'stage.d.ts'));
    bundled.write(join(dist, 'licences.txt'));
  },
};

const singleFile: Plugin = {
  name: 'kubeglass:single-file',
  apply: 'build',
  closeBundle: { sequential: true, handler: async () => void (await run('scripts/single-file/main.ts')) },
};

/** The mode `page` builds only what a visit needs: neither the package's server nor the single file. */
export default defineConfig(({ mode }) => ({
  // Relative, so that the same build works at the root of a host and under any sub-path.
  base: './',
  // Vite's own servers answer an unknown path with 404, as a static host does, instead of with the app.
  appType: 'mpa',
  define: defineBuild(),
  plugins: [
    react(),
    lessonCatalog,
    lessonPages(),
    manual,
    policyMeta,
    simulationFirst,
    compileHints,
    workerEntries,
    headlessImports,
    chunks(),
    scripts,
    bundled.plugin(),
    mode !== 'page' && [serverEntries, singleFile],
  ],
  build: {
    target: browserTargets,
    sourcemap: false,
    // The Content Security Policy would block a font or worker that is inlined as a data: URL.
    assetsInlineLimit: 0,
    rolldownOptions: {
      treeshake,
      input: ['index.html', 'notes.html', 'manual.html'],
      // The nested builds take most of the time by design, and React Flow has a directive only for React's compiler.
      // Node.js imports the simulation's lazy modules statically, on purpose.
      checks: { pluginTimings: false, moduleLevelDirective: false, ineffectiveDynamicImport: false },
    },
    modulePreload: { polyfill: false },
    // The largest chunk has the texts of lessons/earlier, which compress to a seventh.
    chunkSizeWarningLimit: 2_000,
  },
  server: { host: '127.0.0.1', port: 5173 },
  preview: { host: '127.0.0.1' },
}));
