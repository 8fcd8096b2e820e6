/** One measurement and its target. */
export interface Figure {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** The project's performance target, as text. */
  readonly target: string;
}

/** Prints one row for each figure, with aligned columns. */
export function printTable(figures: readonly Figure[]): void {
  const rows = figures.map(({ name, value, unit, target }) => [name, `${format(value)} ${unit}`.trim(), target]);
  const widths = [0, 1, 2].map((column) => Math.max(...rows.map((row) => row[column].length)));
  for (const row of rows)
    console.log(row.map((cell, i) => (i === 1 ? cell.padStart(widths[i]) : cell.padEnd(widths[i]))).join('  '));
}

function format(value: number): string {
  if (value >= 1000) return Math.round(value).toLocaleString('en-US');
  return value >= 10 ? value.toFixed(1) : value.toFixed(2);
}
