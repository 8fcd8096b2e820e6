/**
 * Whether kubectl reads all of its input, as it does for `-f -` and for `-i` with a pipe. Otherwise, the input is left
 * for the next command.
 */
export function readsInput(argv: readonly string[], isTerminal: boolean): boolean {
  const dashes = argv.indexOf('--');
  const own = dashes < 0 ? argv : argv.slice(0, dashes);
  return own.some(
    (word, i) =>
      /^(-f|--filename=)-$/.test(word) ||
      (word === '-' && /^(-f|--filename|--patch-file)$/.test(own[i - 1] ?? '')) ||
      (!isTerminal && (/^(-[a-z]*i[a-z]*|--stdin(=true)?)$/.test(word) || word.includes('/dev/stdin'))),
  );
}
