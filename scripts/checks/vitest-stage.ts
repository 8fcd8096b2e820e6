import { join } from 'node:path';
import type { FileResult } from './result.ts';
import type { Stage } from './stage.ts';

/** Starts each line that vitest-reporter.ts prints. */
export const REPORT_PREFIX = 'file result: ';

const reporters = ['--reporter=minimal', `--reporter=${join(import.meta.dirname, 'vitest-reporter.ts')}`];

/** A stage that runs Vitest with a worker for each core that it's given. */
export function vitestStage(name: string, ...args: string[]): Stage {
  return {
    name,
    args: ['node_modules/vitest/vitest.mjs', 'run', ...reporters, ...args],
    env: (cores) => ({ VITEST_MAX_WORKERS: String(cores) }),
    read: (line) =>
      line.startsWith(REPORT_PREFIX) ? (JSON.parse(line.slice(REPORT_PREFIX.length)) as FileResult) : undefined,
    isQuiet: true,
  };
}

/** A pattern for a test's name that needs no escapes in any shell. A dot stands for each character that would. */
function patternOf(test: string): string {
  const [first, ...more] = test.split(/[\n\r\u2028\u2029]/);
  return `^${first!.replace(/[^\w ,:'/=@#\uac00-\ud7a3-]/g, '.')}${more.length > 0 ? '' : '$'}`;
}

/** The command that runs one test, or one file. Paths are from the repository's root. */
export function rerunCommand(config: string | undefined, file: string, test?: string): string {
  const withConfig = config === undefined || config === 'vitest.config.ts' ? [] : ['--config', config];
  return ['npx vitest run', ...withConfig, file, ...(test === undefined ? [] : [`-t "${patternOf(test)}"`])].join(' ');
}
