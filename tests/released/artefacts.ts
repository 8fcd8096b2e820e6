import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { decodeShareLink } from '../../src/app/state/session/share-link.ts';
import { type Checked, parseSessionFile, type SessionFile } from '../../src/protocol/index.ts';
import { openRun } from '../harness/session-run.ts';

/** The releases with built-in lessons, oldest first. Each has a `steps.json` and a `revisions.json`. */
export const lessonReleases = ['f19bb757', '7c079287', 'bce8a69d', '664ef999', 'e6f436fa', '1a75718f'] as const;

/** Reads the samples that a release produced. `released` returns a sample's path. */
export function samplesOf(commit: '67de7cb' | '3823ad8' | 'earlier-rules' | (typeof lessonReleases)[number]) {
  const released = (name: string): string => join(import.meta.dirname, commit, name);
  const textOf = (name: string): string => readFileSync(released(name), 'utf8');
  return { released, textOf, jsonOf: <T = unknown>(name: string): T => JSON.parse(textOf(name)) as T };
}

export const { released, textOf, jsonOf } = samplesOf('67de7cb');

/** Fails if the session is refused or has unknown fields. */
export function accepted(checked: Checked<SessionFile>): SessionFile {
  expect(checked).toEqual({ ok: true, value: expect.anything() as unknown });
  return (checked as Extract<typeof checked, { ok: true }>).value;
}

export const sessionIn = (value: unknown): SessionFile => accepted(parseSessionFile(value));

/** The page reads `slide=` and `&replay` itself, before it decodes the session. */
export const linked = (link: string): SessionFile =>
  accepted(decodeShareLink(new URL(link).hash.replace(/slide=\d+&|&replay$/g, '')));

export const exitCodesOf = ({ commands }: SessionFile) => commands.map(({ exitCode }) => exitCode);

/** Replays a session. Fails unless it has the given rules, and each command ends with its recorded exit code. */
export function replay(session: SessionFile, revision: number) {
  expect(session.revision).toBe(revision);
  const run = openRun(session);
  expect(exitCodesOf(run.cluster.session)).toEqual(exitCodesOf(session));
  return run;
}

/** The cells of a CSV file's first row, by column. Quotes are kept. */
export function firstRowOf(csv: string): Record<string, string> {
  const [columns, cells] = csv.split('\r\n', 2).map((line) => line.match(/(?:"[^"]*"|[^",])+|(?<=,)(?=,)/g)!);
  return Object.fromEntries(columns!.map((column, at) => [column, cells![at]!]));
}

/**
 * What a session showed in the release. No test compares the sample's `stateHash`, because the simulation may have been
 * corrected since then.
 */
export interface Shown {
  readonly virtualTimeMs: number;
  readonly nodes: number;
  readonly pods: number;
  /** `kubectl get … -o name`, sorted. */
  readonly objects: readonly string[];
}

export const expected = jsonOf<
  Readonly<Record<'share-link' | 'served-session-file' | 'scenario', Shown>> & {
    readonly objects: { readonly exitCode: number; readonly stdout: string; readonly stderr: string };
  }
>('expected.json');
