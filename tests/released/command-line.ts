import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';

const bin = join(import.meta.dirname, '../../bin/kubeglass.mjs');

export const runKubeglass = (...argv: string[]) => spawnSync(process.execPath, [bin, ...argv], { encoding: 'utf8' });

/** Returns the command's standard output. Fails unless it exits with 0. */
export function kubeglass(...argv: string[]): string {
  const { status, stdout, stderr } = runKubeglass(...argv);
  expect(status, stderr).toBe(0);
  return stdout;
}

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-released-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Returns the path of a temporary file with this text. */
export function fileWith(name: string, text: string): string {
  const path = join(temporaryFolder(), name);
  writeFileSync(path, text);
  return path;
}

/** Runs `kubeglass grade`, and returns its CSV file. */
export function gradesOf(homework: string, handIns: string): string {
  const csv = join(temporaryFolder(), 'grades.csv');
  kubeglass('grade', homework, handIns, '--csv', csv, '--timeout', '120');
  return readFileSync(csv, 'utf8');
}

/** Returns the path of a temporary copy of a sample, with one replacement. */
export const editedCopy = (path: string, from: string, to: string): string =>
  fileWith(basename(path), readFileSync(path, 'utf8').replace(from, to));
