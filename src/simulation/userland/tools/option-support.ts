import { splitNames, Support } from '../../contracts/support.ts';
import { optionTable } from './option-table.ts';

/** One option of a command, under all its names. */
export interface OptionSpec {
  /** Such as `-n` and `--lines`. The first name is the one that the command's code reads. */
  readonly names: readonly string[];
  readonly value: 'none' | 'required' | 'optional';
  /** Sessions before revision 6 ignore it. */
  readonly wasIgnored: boolean;
}

export interface CommandOptions {
  /** The name that `commandSupport` lists the options under. Related commands share one. */
  readonly command: string;
  readonly options: readonly OptionSpec[];
}

const specOf = (text: string): OptionSpec => ({
  names: text
    .replace(/^-|[:?]$/g, '')
    .split(',')
    .map((name) => (name.length === 1 ? `-${name}` : `--${name}`)),
  value: text.endsWith(':') ? 'required' : text.endsWith('?') ? 'optional' : 'none',
  wasIgnored: text.startsWith('-'),
});

const rows = optionTable
  .trim()
  .split(/\n(?! )/)
  .map((row) => {
    const [commands, ...cells] = row.split('|').map((cell) => splitNames(cell));
    return { commands, cells: cells.map((cell) => cell.map(specOf)) };
  });

/** Every option that the real command accepts, by command. */
export const commandOptions: ReadonlyMap<string, CommandOptions> = new Map(
  rows.flatMap(({ commands, cells }) =>
    commands.map((name) => [name, { command: commands[0], options: cells.flat() }]),
  ),
);

const namesIn = (column: number): string =>
  rows.flatMap(({ commands, cells }) => cells[column].map(({ names }) => `${commands[0]}:${names[0]}`)).join(' ');

/** Entries are named `COMMAND:OPTION`. */
export const commandSupport = new Support({
  title: 'Options of Linux commands',
  label: (name) => name.replace(':', ' '),
  implemented: namesIn(0),
  inert: namesIn(1),
  noted: { [namesIn(2)]: 'the command runs without it' },
  unsupported: { [rows.map(({ commands }) => `${commands[0]}:*`).join(' ')]: "the command didn't run" },
});
