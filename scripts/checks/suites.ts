import { check, type CheckOptions } from './check.ts';
import { courseFiles, lessonsStage } from './lessons-stage.ts';
import { scriptStage, type Stage } from './stage.ts';
import { build, format, lint, typecheck, unusedExports } from './tool-stages.ts';
import { vitestStage } from './vitest-stage.ts';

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

/** Returns a suite's stages, or `only` some, which for `npm test` can be any of the gate's. Throws for a wrong name. */
export function chooseStages(suite: string, only?: readonly string[], options: CheckOptions = {}): readonly Stage[] {
  const stages = suites[suite]!.stages(options);
  if (!only) return stages;
  const known = suite === 'test' ? [...stages, ...rest()] : stages;
  const names = known.map(({ name }) => name);
  const unknown = only.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`Unknown stage "${unknown}". Use --only with ${names.join(', ')}.`);
  return known.filter(({ name }) => only.includes(name));
}
