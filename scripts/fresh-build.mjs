// Builds dist/ when it is missing or older than the sources, judged by their contents.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './setup.mjs';

export const dist = join(root, 'dist');
const stamp = join(root, 'node_modules', '.cache', 'kubeglass', 'build-stamp');
const inputs = [
  'index.html',
  'notes.html',
  'manual.html',
  'CHANGELOG.md',
  'package.json',
  'package-lock.json',
  'vite.config.ts',
  'scripts/licences-plugin.mjs',
  'scripts/lesson-pages',
  'scripts/manual',
  'scripts/first-picture',
  'scripts/browser-targets.ts',
  'scripts/lesson-catalog-plugin.ts',
  'scripts/lesson-step-words.ts',
  'scripts/chunks.ts',
  'scripts/merged-chunks.ts',
  'scripts/module-graph.ts',
  'scripts/server-entries.ts',
  'scripts/single-file',
  'scripts/treeshake.ts',
  'scripts/worker-entries.ts',
  'answers',
  'articles',
  'docs',
  'lessons',
  'tsconfig',
  'public',
  'src',
];

/**
 * Throws when the build fails; its output is shown.
 * @param {{ onlyPage?: boolean }} wanted `onlyPage`: server/ and the single file aren't needed
 */
export function ensureBuilt({ onlyPage = false } = {}) {
  const now = fingerprint();
  const needed = ['dist/index.html', ...(onlyPage ? [] : ['dist/kubeglass.html', 'server/cli.mjs'])];
  const built = existsSync(stamp) && readFileSync(stamp, 'utf8');
  const isFresh = built === now || (onlyPage && built === `${now} page`);
  if (isFresh && needed.every((path) => existsSync(join(root, path)))) return;
  process.stdout.write('build: dist/ is missing or older than the sources; building\n');
  // A test runner's NODE_ENV would put the development build of React into the page.
  const env = { ...process.env, NODE_ENV: 'production' };
  const vite = join(root, 'node_modules', 'vite', 'bin', 'vite.js');
  const mode = onlyPage ? ['--mode', 'page'] : [];
  const { status } = spawnSync(process.execPath, [vite, 'build', '--logLevel', 'warn', ...mode], {
    cwd: root,
    stdio: 'inherit',
    env,
  });
  if (status !== 0) throw new Error('the build failed; its own message stands above');
  mkdirSync(join(stamp, '..'), { recursive: true });
  writeFileSync(stamp, onlyPage ? `${now} page` : now);
}

/**
 * A hash of everything that the build depends on.
 * @param {Record<string, string | undefined>} env
 */
export function fingerprint(folder = root, env = process.env) {
  return hashFiles(
    folder,
    inputs.flatMap((path) => filesUnder(folder, path)),
    env.KUBEGLASS_SITE_URL,
  );
}

/** The import rules keep these out of the server and the worker. */
export const PAGE_ONLY = /^src[\\/](app|manual|features[\\/][^\\/]+[\\/](page|tests))[\\/]/;

/**
 * Vite's `define` for the build ID that sessions and hand-ins record. It hashes the code that replays and grades them,
 * so the site and the package agree on any system, and a change to the docs or the interface keeps it.
 * @returns {{ KUBEGLASS_BUILD: string }}
 */
export function defineBuild(folder = root) {
  const hash = createHash('sha256');
  const files = filesUnder(folder, 'src').filter((file) => /\.(ts|json)$/.test(file) && !PAGE_ONLY.test(file));
  for (const file of files.map((path) => path.replaceAll('\\', '/')).sort())
    hash.update(`${file}\0${readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n')}\0`);
  return { KUBEGLASS_BUILD: JSON.stringify(hash.digest('hex').slice(0, 8)) };
}

/** A hash of the files' names and contents. */
export function hashFiles(folder, files, salt = '') {
  const hash = createHash('sha256').update(`${salt}\0`);
  for (const file of files)
    hash
      .update(file)
      .update('\0')
      .update(readFileSync(join(folder, file)))
      .update('\0');
  return hash.digest('hex');
}

export function filesUnder(folder, path) {
  if (!existsSync(join(folder, path))) return [];
  if (!statSync(join(folder, path)).isDirectory()) return [path];
  return readdirSync(join(folder, path), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !/\.(test|bench)\.tsx?$/.test(entry.name))
    .map((entry) => join(entry.parentPath ?? entry.path, entry.name).slice(folder.length + 1))
    .sort();
}
