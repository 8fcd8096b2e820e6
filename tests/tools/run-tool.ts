// The tests in this folder run a tool over the repository. As tests, the tools share the cores with the other tests.
import { spawnSync } from 'node:child_process';
import { expect } from 'vitest';

/**
 * The type checker and the linter are Go programs whose threads each work out the same types, so one thread takes
 * less CPU time. They also collect garbage less often this way.
 */
const env = { ...process.env, GOMAXPROCS: '1', GOGC: '300' };

/** Runs a Node.js program. If it fails, so does the test, with the program's output. */
export function runTool(...args: string[]): void {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { env, encoding: 'utf8', maxBuffer: Infinity });
  if (status !== 0) expect.fail(stdout + stderr);
}

export const PRETTIER = ['node_modules/prettier/bin/prettier.cjs', '--check', '--cache', '--ignore-unknown'];
