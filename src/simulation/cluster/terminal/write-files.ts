import { contentOfStored } from '../../apimachinery/binary.ts';
import type { CommandResult, WriteFilesCommand } from '../../../protocol/commands/commands.ts';
import { type Home, HOME } from '../../userland/terminal/index.ts';

const SUCCESSES: readonly string[] = ['created', 'overwritten', 'unchanged'];

/** Writes a file at an absolute path and creates its folders. Returns the reason if it fails. */
function writeWithFolders(home: Home, path: string, text: string): string | undefined {
  for (let at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1)) home.makeDirectory(path.slice(0, at));
  return home.write(path, text);
}

function writeOne(home: Home, path: string, text: string): string {
  if (path.split('/').some((name) => /^\.{0,2}$|\p{Cc}/u.test(name))) return 'Not a path in the home directory';
  const before = home.read(`${HOME}/${path}`);
  if (before === text) return 'unchanged';
  return writeWithFolders(home, `${HOME}/${path}`, text) ?? (before === undefined ? 'created' : 'overwritten');
}

/** Runs a `write-files` command. A file that fails doesn't stop the others, but makes the exit code 1. */
export function writeFiles(home: Home, { files }: WriteFilesCommand): CommandResult {
  const outcomes = files.map(({ path, text }) => writeOne(home, path, contentOfStored(text)));
  return {
    exitCode: Number(outcomes.some((outcome) => !SUCCESSES.includes(outcome))),
    stdout: files.map(({ path }, i) => `${path.replace(/\p{Cc}/gu, '?')}: ${outcomes[i]}\n`).join(''),
    stderr: '',
    problems: [],
  };
}
