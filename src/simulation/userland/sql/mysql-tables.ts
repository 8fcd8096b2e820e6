import type { Told } from './answer.ts';
import { rowCount, type Rows } from './printed.ts';
import type { Outcome } from './session.ts';

/** The output options of `mysql`. */
export interface TableStyle {
  /** Whether to draw tables with borders, as on a terminal, instead of separating cells with tabs. */
  readonly inBoxes: boolean;
  readonly withTitles: boolean;
  /** Whether to print the row count after each statement. */
  readonly talks: boolean;
}

/** Formats a server's response as the `mysql` client does. */
export const mysqlText = ({ results }: Told, style: TableStyle): string =>
  results.map((one) => ofOne(one, style)).join('');

function ofOne(result: Outcome, style: TableStyle): string {
  if ('tag' in result) {
    if (!style.talks) return '';
    if (result.tag === 'USE') return 'Database changed\n';
    return `Query OK, ${rowCount(result.count)} affected (0.01 sec)\n\n`;
  }
  const { length } = result.rows;
  const ended = style.talks ? `${length === 0 ? 'Empty' : `${rowCount(length)} in`} set (0.00 sec)\n\n` : '';
  if (length === 0) return ended;
  return (style.inBoxes ? box(result, style.withTitles) : tabs(result, style.withTitles)) + ended;
}

const tabs = ({ columns, rows }: Rows, withTitles: boolean): string =>
  [...(withTitles ? [columns.map(({ title }) => title)] : []), ...rows]
    .map(
      (row) =>
        `${row.map((cell) => (cell ?? 'NULL').replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('\t', '\\t')).join('\t')}\n`,
    )
    .join('');

function box({ columns, rows }: Rows, withTitles: boolean): string {
  const titles = columns.map(({ title }) => title);
  const texts = rows.map((row) => row.map((cell) => cell ?? 'NULL'));
  const widths = columns.map(({ title }, i) =>
    texts.reduce((widest, row) => (row[i].length > widest ? row[i].length : widest), title.length),
  );
  const line = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const row = (cells: readonly string[], isTitle: boolean): string =>
    `|${cells.map((cell, i) => ` ${columns[i].isNumber && !isTitle ? cell.padStart(widths[i]) : cell.padEnd(widths[i])} `).join('|')}|\n`;
  const head = withTitles ? row(titles, true) + line : '';
  return line + head + texts.map((one) => row(one, false)).join('') + line;
}
