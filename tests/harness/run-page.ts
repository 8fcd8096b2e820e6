import { type Block, commandsOf, formatPage, parsePage } from './page.ts';
import { commands } from './commands.ts';
import { World } from './world.ts';

/** Runs a transcript and returns it with the current output. `onWrite` is called for every object that is written. */
export function runPage(text: string, folder: string, onWrite?: World['onWrite']): string {
  const world = new World(folder);
  world.onWrite = onWrite;
  const blocks = parsePage(text).map((block) => runBlock(world, block));
  return formatPage(blocks);
}

function runBlock(world: World, block: Block): Block {
  const answers = commandsOf(block.input).map(({ line, stdin }) => runLine(world, line, stdin));
  return {
    ...block,
    answer: answers
      .filter((answer) => answer !== '')
      .join('\n')
      .replace(/\n+$/, ''),
  };
}

function runLine(world: World, line: string, stdin: string | undefined): string {
  const [word, ...args] = line.trim().split(/\s+/);
  const command = commands.find(({ name }) => name === word);
  if (!command) throw new Error(`no command ${word}: the commands are ${commands.map(({ name }) => name).join(', ')}`);
  return command.run(world, args, { line: line.trim(), stdin }).replace(/\n$/, '');
}
