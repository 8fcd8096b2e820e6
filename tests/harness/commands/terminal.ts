import type { Command } from '../command.ts';

/**
 * `$ docker build -t you/shop .` types a line into a terminal on the user's machine, and prints its output up to the
 * next prompt.
 */
export const terminal: Command = {
  name: '$',
  run(world, _args, { line }) {
    const { stdout, stderr, exitCode } = world.execute({
      type: 'terminal',
      terminal: 'page',
      input: `${line.slice(2)}\n`,
    });
    return stdout + stderr + (exitCode === 0 ? '' : `[exit ${exitCode}]\n`);
  },
};
