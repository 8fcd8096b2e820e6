// npm run bench [-- --json]: measures, and prints a table. The measuring is in tests/bench.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBuilt } from './fresh-build.mjs';
import { ensureReady, root } from './setup.mjs';
import { runTs } from './run-ts.mjs';

const entry = join(root, 'tests', 'bench', 'main.ts');
ensureReady();
if (existsSync(entry)) {
  // Some benchmarks measure the built page.
  ensureBuilt();
  const { runnerImport } = await import('vite');
  const { module } = await runnerImport(join(root, 'scripts', 'lesson-catalog-plugin.ts'));
  process.exitCode = await runTs(entry, process.argv.slice(2), ['--expose-gc'], [module.lessonCatalog]);
} else {
  console.error('bench: there is no tests/bench/main.ts yet');
  process.exitCode = 1;
}
