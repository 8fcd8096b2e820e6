/** A student's namespace or user. It may have been cut short with an ellipsis. */
export const STUDENT_ID = /student-[a-z\d][a-z\d-]*…?/g;
export const MASK = '•••';
const WORD = /[\p{L}\p{M}]{2,}/gu;

const plain = (word: string): string => word.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** Masks every student's namespace, and the words of one student's name, as in `ana-web`. */
export function withoutNames(text: string, name: string): string {
  const words = new Set(name.match(WORD)?.map(plain));
  words.add([...words].join(''));
  return text.replace(STUDENT_ID, `student-${MASK}`).replace(WORD, (word) => (words.has(plain(word)) ? MASK : word));
}

const wordsOf = (name: string): string[] => (name.match(WORD) ?? []).filter((word) => plain(word) !== 'student');

/** The source of a pattern for any of these words. A Korean particle may follow. */
function anyOf(words: readonly string[]): string {
  const longestFirst = [...new Set(words)].filter(Boolean).sort((a, b) => b.length - a.length);
  return `(?<![\\p{L}\\p{M}])(?:${longestFirst.join('|') || '(?!)'})(?!\\p{sc=Latin})`;
}

/**
 * Matches students' namespaces, their whole names, and the words of those. Such a word can also be an ordinary one,
 * like "will", so it doesn't match if a sentence goes on after it.
 */
export function namesPattern(names: readonly string[]): RegExp {
  const real = names.filter((name) => wordsOf(name).length > 0);
  const whole = anyOf(real.map((name) => name.match(/[\p{L}\p{M}]+/gu)!.join('[^\\p{L}\\n]{1,3}')));
  const word = anyOf(names.map(wordsOf).flatMap((words) => [...words, ...words.map(plain), plain(words.join(''))]));
  return new RegExp(`${STUDENT_ID.source}|${whole}|(?<=[-/"=])${word}|${word}(?! [^ -])(?! $)`, 'gu');
}
