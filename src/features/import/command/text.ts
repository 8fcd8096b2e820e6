import { printError } from '../../../hosts/node/print.ts';

const COLUMNS = 100;

export const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Wraps at spaces. Later lines are indented by `hanging` more. A word that is too long gets a line of its own. */
export function wrap(text: string, indent = 0, hanging = 2): string[] {
  const [first = '', ...words] = text.trim().split(/\s+/);
  const lines = [' '.repeat(indent) + first];
  for (const word of words) {
    if (lines.at(-1)!.length + 1 + word.length <= COLUMNS) lines[lines.length - 1] += ` ${word}`;
    else lines.push(' '.repeat(indent + hanging) + word);
  }
  return lines;
}

export function listOf(names: readonly string[], most = 6): string {
  const more = names.length - most;
  return more > 1 ? `${names.slice(0, most).join(', ')} and ${more} more` : names.join(', ');
}

/** Removes the Markdown from one of the report's sentences. */
export const plain = (text: string): string => text.replace(/\*\*|`/g, '');

/** Replaces the previous progress text. An empty text clears the line. */
export function showProgress(progress: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${progress}`);
}

/** Prints an error, and returns the exit code for invalid input. */
export function fail([first, ...rest]: readonly string[]): number {
  showProgress('');
  printError([`kubeglass: ${first}`, ...rest]);
  return 2;
}

export const usageError = (error: unknown): string =>
  (error as Error).message.replace(/\. To specify a positional.*/, '');
