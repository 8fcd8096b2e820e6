import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Checked, SessionFile } from '../../src/protocol/index.ts';

/** The releases with built-in lessons, oldest first. Each has a `steps.json` and a `revisions.json`. */
export const lessonReleases = ['f19bb757', '7c079287', 'bce8a69d', '664ef999', 'e6f436fa'] as const;

/** Reads the samples that a release produced. `released` returns a sample's path. */
export function samplesOf(commit: '67de7cb' | '3823ad8' | (typeof lessonReleases)[number]) {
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

/** A request in routes.json, with values (`answer`) and field names (`fields`) that the response must have. */
export interface Route {
  readonly method: string;
  readonly path: string;
  readonly body?: object;
  readonly answer?: object;
  readonly fields?: readonly string[];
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

/** The control API's responses by request, and the messages that the server sent to a page. */
export interface Served {
  readonly viewerTypes: readonly string[];
  readonly viewerAnswers: Readonly<Record<string, readonly [about: string, keys: readonly string[]]>>;
  readonly viewerResults: Readonly<Record<string, readonly [exitCode: number, stdout: string, stderr: string]>>;
  readonly kubeconfig: string;
  readonly [request: string]: unknown;
}

export const expected = jsonOf<
  Readonly<Record<'share-link' | 'served-session-file' | 'scenario', Shown>> & {
    readonly objects: { readonly exitCode: number; readonly stdout: string; readonly stderr: string };
    readonly serve: Served;
  }
>('expected.json');
