import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runWords } from '../harness/container-script.ts';

/**
 * Output recorded from real shells: busybox 1.35 with `sh -c SCRIPT` (ash.txt), and bash 5.2 with busybox's tools with
 * `bash -c SCRIPT` (bash.txt). Each ran in an empty /tmp, with stdout and stderr merged. A script ends at `----`, and
 * its output ends at `====`.
 */
const shells = [
  ['sh', 'busybox', 'ash.txt'],
  ['bash', 'bash:5', 'bash.txt'],
] as const;

const pagesOf = (file: string): (readonly [string, string])[] =>
  readFileSync(join(import.meta.dirname, 'shells', file), 'utf8')
    .split('\n====\n')
    .filter((page) => page.trim() !== '')
    .map((page) => page.split('\n----\n') as [string, string]);

describe.each(shells)('%s', (shell, image, file) => {
  test.each(pagesOf(file))('%s', (script, answer) => {
    const { out, code } = runWords([shell, '-c', script], { image, folder: '/tmp' });
    expect(`${out}[exit ${code}]`).toBe(answer);
  });
});
