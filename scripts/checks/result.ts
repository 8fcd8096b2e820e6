export interface Failure {
  readonly name: string;
  /** The command that runs only this check again. Without it, the whole stage has to run. */
  readonly rerun?: string | undefined;
}

/** What a file, a stage or a whole suite found. Each check is listed by its name. */
export interface Result {
  readonly passed: readonly string[];
  readonly failed: readonly Failure[];
  /** The checks that could not run. */
  readonly skipped: readonly string[];
}

/** What a stage reports when it has finished a file. */
export interface FileResult extends Result {
  readonly file: string;
  /** How many files the stage has in all. */
  readonly of: number;
  readonly cpuMs?: number | undefined;
}

export const success = (name: string): Result => ({ passed: [name], failed: [], skipped: [] });

export const failure = (name: string, rerun?: string): Result => ({
  passed: [],
  failed: [{ name, rerun }],
  skipped: [],
});

export function sum(results: readonly Result[]): Result {
  return {
    passed: results.flatMap(({ passed }) => passed),
    failed: results.flatMap(({ failed }) => failed),
    skipped: results.flatMap(({ skipped }) => skipped),
  };
}

/** Turns skipped checks into failures, because CI must run everything. */
export function forbidSkips({ passed, failed, skipped }: Result): Result {
  const forbidden = skipped.map((name) => ({ name: `${name} (skipped, which fails in CI)` }));
  return { passed, failed: [...failed, ...forbidden], skipped: [] };
}

/** The last line of every test command: `N passed, M failed[, K skipped]`. */
export function closingLine({ passed, failed, skipped }: Result): string {
  return `${passed.length} passed, ${failed.length} failed${skipped.length > 0 ? `, ${skipped.length} skipped` : ''}`;
}
