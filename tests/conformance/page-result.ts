import { readdirSync } from 'node:fs';
import { type KubernetesVersion, kubernetesVersions } from '../../src/simulation/versions/index.ts';
import { normalizeUnstable } from './unstable-output.ts';
import { diff, squeeze } from './golden/golden.mjs';
import type { CheckResult } from './known-differences.ts';
import { withoutVarying } from './varying-results.ts';

export interface StepResult {
  readonly line: number;
  readonly step: string;
  readonly want: string;
  readonly got: string;
}

/** Lists the transcripts in a folder and its subfolders, such as `basics/discovery.txt`, sorted. */
export const pagesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.txt'))
    .sort();

/** The version at which a folder or transcript was recorded, if its path names one, as in `pages-1.34/hpa`. */
export const recordedVersion = (path: string): KubernetesVersion | undefined =>
  kubernetesVersions.find((version) => path.includes(`pages-${version}`));

/** Whether a name contains one of the words given on the command line. Without words, every name matches. */
export const matches = (name: string, words: readonly string[]): boolean =>
  words.length === 0 || words.some((word) => name.includes(word));

/** A transcript passes if every step prints what was recorded. */
export function pageResult(name: string, steps: readonly StepResult[]): CheckResult {
  const stable = (line: number, output: string): string => withoutVarying(name, line, normalizeUnstable(`${output}\n`));
  const lines = steps
    .map((step) => ({ ...step, want: stable(step.line, step.want), got: stable(step.line, step.got) }))
    .filter(({ want, got }) => squeeze(want) !== squeeze(got))
    .flatMap(({ line, step, want, got }) => [`line ${line}: ${step.split('\n')[0]}`, ...diff(want, got).slice(0, 30)]);
  return lines.length === 0 ? { name } : { name, difference: lines.join('\n') };
}
