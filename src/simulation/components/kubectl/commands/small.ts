import { bool } from '../arguments/flags.ts';
import type { Command } from '../command.ts';
import { fail, usage } from '../errors.ts';
import { helpOfGlobals } from '../help/help.ts';

/** Only prints a note, because this terminal has completion built in. Source: kubectl cmd/completion. */
export const completion: Command = {
  name: 'completion',
  *run(session, { args, path }) {
    if (args.length === 0) usage('Shell not specified.', path);
    if (args.length > 1) usage('Too many arguments. Expected only the shell type.', path);
    if (!['bash', 'zsh', 'fish', 'powershell'].includes(args[0])) usage(`Unsupported shell type "${args[0]}".`, path);
    session.err(`# not needed: this terminal has kubectl completion built in\n`);
  },
};

const list: Command = {
  name: 'list',
  flags: [bool('name-only')],
  *run() {
    fail('unable to find any kubectl plugins in your PATH');
  },
};

/** Source: kubectl cmd/plugin. There are no plugins. */
export const plugin: Command = { name: 'plugin', subcommands: [list] };

export const alpha: Command = {
  name: 'alpha',
  *run(session) {
    session.err('No alpha commands are available in this version of kubectl\n');
  },
};

export const options: Command = {
  name: 'options',
  *run(session) {
    session.line(`The following options can be passed to any command:\n\n${helpOfGlobals()}`);
  },
};
