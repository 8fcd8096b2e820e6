/** Draws a table with borders, as etcdctl's `-w table` does. */
export function drawTable(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = headings.map((heading, column) => Math.max(heading.length, ...rows.map((row) => row[column]!.length)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const line = (cells: readonly string[], align: (cell: string, width: number) => string): string =>
    `|${cells.map((cell, column) => ` ${align(cell, widths[column]!)} `).join('|')}|\n`;
  const centred = (cell: string, width: number): string =>
    cell.padStart(cell.length + Math.floor((width - cell.length + 1) / 2)).padEnd(width);
  const body = rows.map((row) =>
    line(row, (cell, width) => (/^\d+$/.test(cell) ? cell.padStart(width) : cell.padEnd(width))),
  );
  return rule + line(headings, centred) + rule + body.join('') + rule;
}

const units = ['B', 'kB', 'MB', 'GB'];

/** Formats a size as etcd does: 1500 is `1.5 kB`. */
export function sizeText(bytes: number): string {
  let [value, power] = [bytes, 0];
  for (; value >= 1_000 && power < units.length - 1; power++) value /= 1_000;
  return `${value < 10 && power > 0 ? value.toFixed(1) : Math.round(value)} ${units[power]}`;
}
