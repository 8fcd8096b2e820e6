import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { failure, success, sum, type FileResult, type Result } from './result.ts';

/** One step of a test suite: a Node process that runs once. */
export interface Stage {
  readonly name: string;
  /** Node's arguments. */
  readonly args: readonly string[];
  /** The environment variables that make the process use this many cores. */
  env?(cores: number): Readonly<Record<string, string>>;
  /**
   * Returns the result that a line of the output reports, if any. Without it, the stage is one check that passes if
   * the process exits with 0.
   */
  read?(line: string): FileResult | undefined;
  /** Its output is shown only if it fails, and without the lines that `read` understood. */
  readonly isQuiet?: boolean;
  /** Runs with no other stage beside it, because it works in real time. */
  readonly exclusive?: boolean;
}

/** A stage that has ended. */
export interface Finished extends Result {
  readonly name: string;
  readonly wallMs: number;
  /** Includes the processes that the stage waited for, which a browser's aren't. Undefined except on Linux. */
  readonly cpuMs: number | undefined;
  readonly files: readonly Pick<FileResult, 'file' | 'cpuMs'>[];
}

export const scriptStage = (name: string, ...args: string[]): Stage => ({ name, args });

/** Runs a stage, and calls `onFile` for each file that it reports. `output` is what it printed. */
export async function runStage(
  stage: Stage,
  cores: number,
  onFile: (result: FileResult) => void,
): Promise<{ finished: Finished; output: string }> {
  const startedAtMs = performance.now();
  const reported: FileResult[] = [];
  const lines: string[] = [];
  const { succeeded, cpuMs } = await runNode(stage.args, stage.env?.(cores), (line) => {
    const result = stage.read?.(line);
    if (!result || !stage.isQuiet) lines.push(line);
    if (!result) return;
    reported.push(result);
    onFile(result);
  });
  const wallMs = performance.now() - startedAtMs;
  const files = reported.map(({ file, cpuMs }) => ({ file, cpuMs }));
  const output = lines
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .trim();
  return { finished: { name: stage.name, wallMs, cpuMs, files, ...resultOf(stage, reported, succeeded) }, output };
}

/** A process can fail without reporting a failure, as it does after a crash or an unhandled rejection. */
function resultOf({ name, read }: Stage, reported: readonly FileResult[], succeeded: boolean): Result {
  if (!read) return succeeded ? success(name) : failure(name);
  const result = sum(reported);
  const isComplete = reported.length === reported[0]?.of;
  if (!isComplete) return sum([result, failure(`${name}: ended before it reported all of its files`)]);
  return succeeded || result.failed.length > 0 ? result : sum([result, failure(`${name}: see its output above`)]);
}

/** The unit of the times in /proc. */
const TICK_MS = 10;
let countedCpuMs = 0;

/** The CPU time of the child processes that have ended since the last call. Source: proc(5), cutime and cstime. */
function takeChildCpuMs(): number | undefined {
  if (!existsSync('/proc/self/stat')) return undefined;
  const fields = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  const before = countedCpuMs;
  countedCpuMs = (Number(fields[13]) + Number(fields[14])) * TICK_MS;
  return countedCpuMs - before;
}

function runNode(
  args: readonly string[],
  env: Readonly<Record<string, string>> | undefined,
  onLine: (line: string) => void,
): Promise<{ succeeded: boolean; cpuMs: number | undefined }> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, ...env } });
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', onLine);
    child.on('error', reject).on('close', (status) => resolve({ succeeded: status === 0, cpuMs: takeChildCpuMs() }));
  });
}
