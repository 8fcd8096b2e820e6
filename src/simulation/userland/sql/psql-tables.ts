import type { Told } from './answer.ts';
import { rowCount, type Rows } from './printed.ts';
import type { Outcome } from './session.ts';

/** The output options of `psql`. */
export interface TableStyle {
  /** `-t`: no column headers or row counts. */
  readonly isBare: boolean;
  /** `-A`: unaligned output with this separator. If undefined, columns are aligned. */
  readonly between?: string;
  /** `-q`: no command tags. */
  readonly isQuiet: boolean;
}

/** Formats a server's response as `psql` does. */
export const psqlText = ({ results }: Told, style: TableStyle): string =>
  results.map((one) => ofOne(one, style)).join('');

function ofOne(result: Outcome, style: TableStyle): string {
  if ('tag' in result) {
    const notes = (result.notes ?? []).map((note) => `NOTICE:  ${note}\n`).join('');
    return notes + (style.isQuiet ? '' : `${result.tag}\n`);
  }
  const { did, ...shown } = result;
  if (did !== undefined) return ofOne(shown, style) + (style.isQuiet ? '' : `${did}\n`);
  const { rows, columns } = result;
  if (style.between === undefined) {
    if (!style.isBare) return counted(result);
    return `${bodyOf(result, widthsOf({ columns: columns.map((one) => ({ ...one, title: '' })), rows }))}\n`;
  }
  const lines = rows.map((row) => `${row.map((cell) => cell ?? '').join(style.between)}\n`).join('');
  return style.isBare
    ? lines
    : `${columns.map(({ title }) => title).join(style.between)}\n${lines}(${rowCount(rows.length)})\n`;
}

export const counted = (rows: Rows, title?: string): string =>
  `${table(rows, title)}(${rowCount(rows.rows.length)})\n\n`;

/** Formats a table with its header and an optional title. */
export function table(rows: Rows, title?: string): string {
  const widths = widthsOf(rows);
  const head = rows.columns.map((column, i) => ` ${centred(column.title, widths[i])} `).join('|');
  const line = widths.map((width) => '-'.repeat(width + 2)).join('+');
  const over =
    title === undefined ? '' : `${' '.repeat(Math.max(0, Math.floor((line.length - title.length) / 2)))}${title}\n`;
  return `${over}${head}\n${line}\n${bodyOf(rows, widths)}`;
}

const centred = (text: string, width: number): string =>
  text.padStart(text.length + Math.floor((width - text.length) / 2)).padEnd(width);

const linesOf = (cell: string | null): readonly string[] => (cell ?? '').split('\n');

const widthsOf = ({ columns, rows }: Rows): readonly number[] =>
  columns.map(({ title }, i) =>
    rows.reduce(
      (widest, row) => linesOf(row[i]).reduce((most, { length }) => (length > most ? length : most), widest),
      title.length,
    ),
  );

/** A multi-line cell continues on the next lines, marked with a plus sign. */
function bodyOf({ columns, rows }: Rows, widths: readonly number[]): string {
  let text = '';
  for (const row of rows) {
    const cells = row.map(linesOf);
    const height = cells.reduce((most, { length }) => (length > most ? length : most), 1);
    for (let at = 0; at < height; at++) {
      const parts = cells.map((lines, i) => {
        const line = lines[at] ?? '';
        const goesOn = at + 1 < lines.length;
        if (columns[i].isNumber) return ` ${line.padStart(widths[i])}${i + 1 < cells.length ? ' ' : ''}`;
        if (i + 1 === cells.length && !goesOn) return ` ${line}`;
        return ` ${line.padEnd(widths[i])}${goesOn ? '+' : ' '}`;
      });
      text += `${parts.join('|')}\n`;
    }
  }
  return text;
}
