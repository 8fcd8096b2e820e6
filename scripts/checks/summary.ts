import { closingLine, sum, type Failure } from './result.ts';
import type { Finished } from './stage.ts';

/** The stages of one or more suites that ran in turn. `--report` stores this. */
export interface Report {
  readonly stages: readonly Finished[];
  readonly wallMs: number;
}

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1).padStart(7)} s`;

const timeColumns = (name: string, wallMs: number, cpuMs: number | undefined): string =>
  `${name.padEnd(12)} ${seconds(wallMs)}${cpuMs === undefined ? '' : ` ${seconds(cpuMs)} of CPU`}`;

export function stageRow(stage: Finished): string {
  const verdict = stage.failed.length === 0 ? 'ok    ' : 'FAILED';
  return `${verdict} ${timeColumns(stage.name, stage.wallMs, stage.cpuMs)}   ${closingLine(stage)}`;
}

export const failureLines = ({ name, rerun }: Failure): string =>
  `failed: ${name}${rerun === undefined ? '' : `\n  To run it again: ${rerun}`}`;

/** Lists the test files that took the most CPU time. */
function slowestFiles({ stages }: Report, count: number): string[] {
  return stages
    .flatMap(({ files }) => files.flatMap(({ file, cpuMs }) => (cpuMs === undefined ? [] : { file, cpuMs })))
    .sort((a, b) => b.cpuMs - a.cpuMs)
    .slice(0, count)
    .map(({ file, cpuMs }) => `${seconds(cpuMs)} of CPU   ${file}`);
}

/** What a suite prints last: the `slowest` files, each stage's time, what failed, and the totals. */
export function summaryOf(report: Report, slowest = 0): string {
  const { stages, wallMs } = report;
  const total = sum(stages);
  const cpuMs = stages.reduce((all, stage) => all + (stage.cpuMs ?? 0), 0) || undefined;
  const parts = [
    slowestFiles(report, slowest),
    [...stages.map(stageRow), `       ${timeColumns('total', wallMs, cpuMs)}`],
    [...new Set(total.skipped)].map((name) => `skipped: ${name}`),
    [...new Set(total.failed.map(failureLines))],
    [closingLine(total)],
  ];
  return parts.flatMap((lines) => (lines.length > 0 ? `\n${lines.join('\n')}\n` : [])).join('');
}
