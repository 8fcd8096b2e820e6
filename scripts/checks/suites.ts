import { affectedLessons, affectedTests } from './affected.ts';
import { changedFiles, checkout } from './git.ts';
import { scriptStage, vitestStage, type Stage } from './stage.ts';

const typecheck = scriptStage('typecheck', 'scripts/typecheck.mjs');
const lint = (...files: string[]): Stage => scriptStage('lint', 'node_modules/oxlint/bin/oxlint', ...files);
const unusedExports = scriptStage('exports', 'node_modules/knip/bin/knip.js', '--no-progress');
const format = (...files: string[]): Stage =>
  scriptStage('format', 'node_modules/prettier/bin/prettier.cjs', '--check', '--cache', '--ignore-unknown', ...files);
const build = scriptStage('build', '--eval', "import('./scripts/fresh-build.mjs').then((m) => m.ensureBuilt())");
const playLessons = (...args: string[]): Stage =>
  scriptStage('lessons', 'bin/kubeglass.mjs', 'lesson', 'check', ...args);
const project = (name: string, ...filters: string[]): Stage => vitestStage(name, '--project', name, ...filters);
const exclusive = (stage: Stage): Stage => ({ ...stage, exclusive: true });
const seeds = vitestStage('seeds', '--config', 'tests/invariants/vitest.config.ts');
const browser = (config: string): Stage => exclusive(vitestStage('browser', '--config', `tests/browser/${config}`));

/** Compares a real kubectl with the built-in one. The script lists its failures itself and reports only counts. */
const kubectl: Stage = {
  name: 'kubectl',
  args: (file) => ['scripts/test-kubectl.mjs', '--quiet', '--json', file],
  read(report) {
    const { passed, failed, skipped } = report as Record<'passed' | 'failed' | 'skipped', number>;
    const names = (count: number): string[] => Array<string>(count).fill('kubectl: see its output above');
    return { passed, failed: names(failed), skipped: names(skipped) };
  },
};

/** More files than this may not fit on a command line. */
const MAX_LISTED_FILES = 300;

/** The stages for the files that changed since a commit. */
function check(since: string | undefined): Stage[] {
  const [changed, current] = [changedFiles(since), checkout()];
  const present = changed.filter((file) => current.files.includes(file));
  const code = present.filter((file) => /\.tsx?$/.test(file));
  const isLarge = present.length > MAX_LISTED_FILES;
  const tests = affectedTests(changed, current);
  const lessons = affectedLessons(changed, current);
  console.log(`${changed.length} changed files reach ${tests.length} test files and ${lessons.length} lesson files.`);
  const projects = ['unit', 'component', 'page', 'integration', 'slow', 'slow-component'].map(
    (name) => `--project=${name}`,
  );
  return [
    vitestStage('tests', ...projects, ...(tests.length > MAX_LISTED_FILES ? [] : tests)),
    typecheck,
    ...(lessons.length > 0 ? [playLessons(...lessons)] : []),
    ...(code.length > 0 ? [isLarge ? lint() : lint('--no-error-on-unmatched-pattern', ...code)] : []),
    ...(present.length > 0 ? [isLarge ? format('.') : format(...present)] : []),
  ];
}

/** The stages of each test command, which docs/TESTING.md describes. Long stages start first. */
export const suites: Readonly<Record<string, (since: string | undefined) => readonly Stage[]>> = {
  check,
  test: () => [
    playLessons('--solutions-only', 'lessons'),
    project('integration'),
    project('component'),
    project('unit'),
    project('page', 'src/app/', 'tests/page/saved-items', 'tests/page/exports', 'tests/page/random-play'),
    typecheck,
    lint(),
    unusedExports,
    build,
    browser('vitest.config.ts'),
  ],
  full: () => [
    playLessons('lessons'),
    project('play'),
    seeds,
    project('slow', '--project=slow-component'),
    ...['page', 'integration', 'long', 'component', 'unit'].map((name) => project(name)),
    typecheck,
    lint(),
    unusedExports,
    format('.'),
    build,
    exclusive(kubectl),
    browser('vitest.config.ts'),
    { ...browser('long.config.ts'), name: 'browser-long' },
  ],
  sweeps: () => [
    project('play'),
    seeds,
    project('page', 'tests/page/', 'src/features/'),
    project('long'),
    format('.'),
    exclusive(kubectl),
    browser('long.config.ts'),
  ],
};
