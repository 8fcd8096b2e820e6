// The server of the present sources, for bin/kubeglass.mjs in a checkout. Bundles are cached by a hash of the sources.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensureBuilt, filesUnder, hashFiles, PAGE_ONLY } from './fresh-build.mjs';
import { ensureReady, root } from './setup.mjs';

const inputs = ['package.json', 'package-lock.json', 'scripts/bundle.ts', 'tsconfig', 'src'];
/** A running command may still load parts of an older bundle, such as when it starts a thread. */
const KEEP_MS = 3_600_000;

/** A hash of everything that the server's bundle depends on. */
export function serverFingerprint(folder = root) {
  const files = inputs.flatMap((path) => filesUnder(folder, path)).filter((file) => !PAGE_ONLY.test(file));
  return hashFiles(folder, files);
}

/**
 * Returns a folder in `cache` with the output of `build` for the present sources. Concurrent calls are safe: each builds
 * in a folder of its own, and then renames it.
 * @param {string} cache
 * @param {() => string} fingerprint
 * @param {(outDir: string) => Promise<unknown>} build
 */
export async function cachedBuild(cache, fingerprint, build) {
  const key = fingerprint();
  const folder = join(cache, key);
  if (existsSync(folder)) {
    utimesSync(folder, new Date(), new Date());
    return folder;
  }
  mkdirSync(cache, { recursive: true });
  removeUnused(cache);
  const draft = mkdtempSync(join(cache, 'draft-'));
  await build(draft);
  // A file was saved during the build, so the output may match neither version.
  if (fingerprint() !== key) return draft;
  try {
    renameSync(draft, folder);
  } catch (error) {
    if (!existsSync(folder)) throw error;
    rmSync(draft, { recursive: true, force: true });
  }
  return folder;
}

function removeUnused(cache) {
  for (const name of readdirSync(cache)) {
    const usedMs = statSync(join(cache, name), { throwIfNoEntry: false })?.mtimeMs ?? Infinity;
    if (Date.now() - usedMs > KEEP_MS) rmSync(join(cache, name), { recursive: true, force: true });
  }
}

/** Returns the path of the server's bundle. */
export async function serverBundle() {
  const cache = join(root, 'node_modules', '.cache', 'kubeglass', 'server');
  const build = async (outDir) => (await import('./bundle.ts')).bundle('src/hosts/node/cli.ts', outDir);
  return join(await cachedBuild(cache, serverFingerprint, build), 'cli.mjs');
}

/**
 * Installs and builds what is missing. Throws when that fails.
 * @param {{ page: boolean }} wanted `page`: whether dist/ is needed too
 * @returns {Promise<typeof import('../src/hosts/node/cli.ts')>}
 */
export async function freshServer({ page }) {
  ensureReady();
  if (page) ensureBuilt({ onlyPage: true });
  return import(pathToFileURL(await serverBundle()).href);
}
