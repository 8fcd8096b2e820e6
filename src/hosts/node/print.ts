// Commands print names and messages from the user's files. These functions keep a terminal or a CI log from acting on them.

/** These characters move the cursor, start an escape sequence or reorder a line. */
const CONTROL = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
/** GitHub Actions reads `::name` after any indentation. An IPv6 address has no letter after f. */
const LINE_COMMAND = /^[\s\p{DI}]*(?=::[\w\p{DI}-]*[g-z])/iu;
/** GitHub Actions, Azure Pipelines and TeamCity read `##[`, `##vso[` and `##teamcity[` anywhere in a line. */
const COMMAND_BRACKET = /\[(?<=#\p{DI}*#[\w\p{DI}]*\[)/gu;

const inert = (line: string): string =>
  line.replace(CONTROL, ' ').replace(LINE_COMMAND, '$&\\').replace(COMMAND_BRACKET, '\\[');

/** Prints each item as one line. Control characters become spaces, and a backslash disables each CI command. */
export const print = (lines: readonly string[]): void => console.log(lines.map(inert).join('\n'));

/** Prints to standard error, in the same way as `print`. */
export const printError = (lines: readonly string[]): void => console.error(lines.map(inert).join('\n'));

/** Prints indented JSON that parses back to the same value, with `\u` escapes for what `print` would change. */
export function printJson(value: unknown): void {
  const escape = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const lines = JSON.stringify(value, null, 2).split('\n');
  console.log(lines.map((line) => line.replace(CONTROL, escape).replace(COMMAND_BRACKET, escape)).join('\n'));
}
