import type { OutputRecord } from '../../../protocol/index.ts';

export interface ScreenSize {
  readonly cols: number;
  readonly rows: number;
}

/** Whether the screen has room for the latest command's output and the prompt after it. */
export function outputFits(
  records: readonly Pick<OutputRecord, 'kind' | 'text'>[],
  { cols, rows }: ScreenSize,
): boolean {
  let output = '';
  // From the end, because a watch can have printed thousands of records.
  for (let index = records.length - 1; index >= 0 && output.length <= cols * rows; index--) {
    const { kind, text } = records[index]!;
    if (kind === 'typed' || kind === 'clear') break;
    if (kind === 'stdout' || kind === 'stderr') output = text + output;
  }
  return output.split('\n').reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / cols)), 0) <= rows;
}
