/**
 * Splits a command line into options and operands, expanding combined letters. `takesValue` lists the letters that take
 * a value, in the same word or the next. `long` lists the long options whose value may be the next word instead of
 * following `=`. With `endsAtWord`, option parsing stops at the first operand.
 */
export function optionsOf(
  words: readonly string[],
  takesValue = '',
  long: readonly string[] = [],
  endsAtWord = false,
): { readonly options: Map<string, string>; readonly rest: readonly string[] } {
  const options = new Map<string, string>();
  const rest: string[] = [];
  for (let i = 1; i < words.length; i++) {
    const word = words[i];
    if (word === '--') return { options, rest: [...rest, ...words.slice(i + 1)] };
    if (!/^-./.test(word)) {
      if (endsAtWord) return { options, rest: words.slice(i) };
      rest.push(word);
    } else if (word.startsWith('--')) {
      const [name, value] = word.slice(2).split(/=(.*)/s);
      options.set(name, value ?? (long.includes(name) ? (words[++i] ?? '') : ''));
    } else {
      for (let j = 1; j < word.length; j++) {
        if (!takesValue.includes(word[j])) {
          options.set(word[j], '');
          continue;
        }
        const attached = word.slice(j + 1);
        options.set(word[j], attached === '' ? (words[++i] ?? '') : attached);
        break;
      }
    }
  }
  return { options, rest };
}
