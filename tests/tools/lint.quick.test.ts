import { existsSync } from 'node:fs';
import { inject, test } from 'vitest';
import { PRETTIER, runTool } from './run-tool.ts';

/** More files than this may not fit on a command line. */
const MAX_LISTED = 300;

const changed = inject('changed')?.filter((file) => existsSync(file));
const files = changed?.length && changed.length <= MAX_LISTED ? changed : ['.'];

test('lint', () => runTool('node_modules/oxlint/bin/oxlint', '--no-error-on-unmatched-pattern', ...files));

// Every file would take too long here, so format.slow.test.ts checks those.
if (changed?.length) test('format', () => runTool(...PRETTIER, ...files));
