import { affectedLessons, affectedTests } from './affected.ts';
import { changedFiles, checkout } from './git.ts';
import { lessonsStage } from './lessons-stage.ts';
import type { Stage } from './stage.ts';
import { format, lint, typecheck } from './tool-stages.ts';
import { vitestStage } from './vitest-stage.ts';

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
/** More test files than this get the two workers of the configuration, because they outlast the other stages. */
const MAX_FILES_FOR_ONE_WORKER = 60;

/** The options of `npm run check`. */
export interface CheckOptions {
  /** The commit to compare with. */
  readonly since?: string | undefined;
  /** Whether to run every `*.slow.test.*` file that the change reaches, and not only those that changed. */
  readonly slow?: boolean | undefined;
}

/** The stages for the files that changed. */
export function check({ since, slow }: CheckOptions): Stage[] {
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
