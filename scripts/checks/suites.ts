import { affectedLessons, affectedTests } from './affected.ts';
import { changedFiles, checkout } from './git.ts';
import { courseFiles, lessonsStage } from './lessons-stage.ts';
import { scriptStage, type Stage } from './stage.ts';
import { v8Flags } from './v8-flags.ts';
import { vitestStage } from './vitest-stage.ts';

/**
 * The type checker and the linter are Go programs whose threads each work out the same types, so one thread takes far
 * less CPU time. They also collect garbage less often this way.
 */
const inGo = (stage: Stage): Stage => ({ ...stage, env: (cores) => ({ GOMAXPROCS: String(cores), GOGC: '300' }) });

const typecheck = inGo(scriptStage('typecheck', 'scripts/typecheck.mjs', '--singleThreaded'));
const lint = (...files: string[]): Stage => ({
  ...inGo(scriptStage('lint', 'node_modules/oxlint/bin/oxlint', ...files)),
  isQuiet: true,
});
const unusedExports = scriptStage('exports', ...v8Flags, 'node_modules/knip/bin/knip.js', '--no-progress');
const format = (...files: string[]): Stage => ({
  ...scriptStage(
    'format',
    'node_modules/prettier/bin/prettier.cjs',
    '--check',
    '--cache',
    '--ignore-unknown',
    ...files,
  ),
  isQuiet: true,
});
const build: Stage = {
  ...scriptStage('build', '--eval', "import('./scripts/fresh-build.mjs').then((m) => m.ensureBuilt())"),
  isQuiet: true,
};
const project = (name: string, ...filters: string[]): Stage => vitestStage(name, '--project', name, ...filters);
const seeds = vitestStage('seeds', '--config', 'tests/invariants/vitest.config.ts');
const inBrowser = (name: string, config: string, ...args: string[]): Stage => ({
  ...vitestStage(name, '--config', `tests/browser/${config}`, ...args),
  exclusive: true,
});

const DRAG_TEST = 'tests/browser/main-job.test.ts';
const drag = inBrowser('drag', 'vitest.config.ts', DRAG_TEST);
const browser = inBrowser('browser', 'vitest.config.ts', '--exclude', DRAG_TEST);

/** Compares a real kubectl with the built-in one. The script lists its failures itself and reports only counts. */
const kubectl: Stage = {
  ...scriptStage('kubectl', 'scripts/test-kubectl.mjs', '--quiet'),
  read(line) {
    const counts = /^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$/.exec(line);
    if (!counts) return undefined;
    const names = (count = '0'): string[] => Array<string>(Number(count)).fill('kubectl: see its output above');
    const failed = names(counts[2]).map((name) => ({ name }));
    return { file: 'kubectl', of: 1, passed: names(counts[1]), failed, skipped: names(counts[3]) };
  },
  exclusive: true,
};

/** The gate's projects in vitest.config.ts. */
const CHECKED_PROJECTS = [
  'unit',
  'architecture',
  'samples',
  'transcripts',
  'guide',
  'integration',
  'component',
  'page',
];
/** More files than this may not fit on a command line. */
const MAX_LISTED_FILES = 300;
/** Up to this many test files, a second worker takes longer to warm up than it saves. */
const MAX_FILES_FOR_ONE_WORKER = 60;

/** The options of `npm run check`. */
export interface CheckOptions {
  /** The commit to compare with. */
  readonly since?: string | undefined;
  /** Whether to run every `*.slow.test.*` file that the change reaches, and not only those that changed. */
  readonly slow?: boolean | undefined;
}

/** The stages for the files that changed. */
function check({ since, slow }: CheckOptions): Stage[] {
  const [changed, current] = [changedFiles(since), checkout()];
  const present = changed.filter((file) => current.files.includes(file));
  const code = present.filter((file) => /\.tsx?$/.test(file));
  const isLarge = present.length > MAX_LISTED_FILES;
  const reached = affectedTests(changed, current);
  const files = reached.filter((file) => slow || !file.includes('.slow.test.') || changed.includes(file));
  const lessons = affectedLessons(changed, current);
  console.log(`${changed.length} changed files reach ${files.length} test files and ${lessons.length} lesson files.`);
  if (files.length < reached.length)
    console.log(`To run the ${reached.length - files.length} slow test files that they also reach, add -- --slow.`);
  const hasSlow = files.some((file) => file.includes('.slow.test.'));
  const projects = [...CHECKED_PROJECTS, ...(hasSlow ? ['slow*'] : [])].map((name) => `--project=${name}`);
  const tests = vitestStage('tests', ...projects, ...(files.length > MAX_LISTED_FILES ? [] : files));
  return [
    files.length > MAX_FILES_FOR_ONE_WORKER ? { ...tests, env: undefined } : tests,
    typecheck,
    ...(lessons.length > 0 ? [lessonsStage(lessons)] : []),
    ...(code.length > 0 ? [isLarge ? lint() : lint('--no-error-on-unmatched-pattern', ...code)] : []),
    ...(present.length > 0 ? [isLarge ? format('.') : format(...present)] : []),
  ];
}

const quick = (): Stage[] => [
  project('unit'),
  typecheck,
  lint(),
  build,
  project('samples'),
  project('architecture'),
  drag,
];

const rest = (): Stage[] => [
  project('integration'),
  lessonsStage(courseFiles(), '--solutions-only'),
  project('guide'),
  project('page', 'src/app/', 'tests/page/saved-items', 'tests/page/exports', 'tests/page/random-play'),
  project('component'),
  project('transcripts'),
  unusedExports,
  browser,
];

function full(): Stage[] {
  const longer = [
    lessonsStage(courseFiles()),
    project('page'),
    project('play'),
    seeds,
    project('slow', '--project=slow-component'),
    project('long'),
  ];
  const others = [...rest(), ...quick()].filter(({ name }) => !longer.some((stage) => stage.name === name));
  return [...longer, ...others, format('.'), kubectl, inBrowser('browser-long', 'long.config.ts')];
}

const sweeps = (): Stage[] => [
  project('page', 'tests/page/', 'src/features/'),
  project('play'),
  seeds,
  project('long'),
  format('.'),
  kubectl,
  inBrowser('browser', 'long.config.ts'),
];

interface Suite {
  /** How a user starts it. */
  readonly command: string;
  /** Long stages come first, so that the cores finish at about the same time. */
  readonly stages: (options: CheckOptions) => readonly Stage[];
  /** What to do after it has passed. */
  readonly next?: string;
}

/** The test commands, which docs/TESTING.md describes. `.ci/run` runs `test` and then `rest`. */
export const suites: Readonly<Record<string, Suite>> = {
  check: { command: 'npm run check', stages: check },
  test: {
    command: 'npm test',
    stages: quick,
    next: 'These were the quick checks. Before you submit a change, run .ci/run, which adds the rest.',
  },
  rest: { command: 'npm run test:rest', stages: rest },
  full: { command: 'npm run test:full', stages: full },
  sweeps: { command: 'npm run test:sweeps', stages: sweeps },
};

/** Returns a suite's stages, or `only` some. For `npm test`, those can be any of the gate's. Throws for an unknown one. */
export function chooseStages(suite: string, only?: readonly string[], options: CheckOptions = {}): readonly Stage[] {
  const stages = suites[suite]!.stages(options);
  if (!only) return stages;
  const known = suite === 'test' ? [...stages, ...rest()] : stages;
  const names = known.map(({ name }) => name);
  const unknown = only.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`Unknown stage "${unknown}". Use --only with ${names.join(', ')}.`);
  return known.filter(({ name }) => only.includes(name));
}
