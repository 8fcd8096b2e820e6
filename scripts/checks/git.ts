import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import type { Checkout } from './affected.ts';

/** Returns the names that a git command prints with `-z`. Throws if it fails. */
function git(command: string, ...args: string[]): string[] {
  const { status, stdout, stderr, error } = spawnSync('git', [command, '-z', ...args], { encoding: 'utf8' });
  if (status !== 0) throw new Error(`Can't list the changed files: ${error?.message ?? stderr.trim()}`);
  return stdout.split('\0').filter(Boolean);
}

const changedSince = (commit: string): string[] => [
  ...git('diff', '--name-only', '--no-renames', '--merge-base', commit, '--'),
  ...git('ls-files', '--others', '--exclude-standard'),
];

/** Returns the files changed since a commit. By default, that's the uncommitted work, or else the last commit. */
export function changedFiles(since: string | undefined): readonly string[] {
  const changed = changedSince(since ?? 'HEAD');
  return changed.length > 0 || since !== undefined ? changed : git('show', '--name-only', '--no-renames', '--format=');
}

export const checkout = (): Checkout => ({
  files: git('ls-files', '--cached', '--others', '--exclude-standard').filter((file) => existsSync(file)),
  read: (file) => readFileSync(file, 'utf8'),
});
