const NAMESPACE = /student-[a-z\d-]*/gi;
const WORD = /[\p{L}\p{M}]{2,}/gu;
const MASK = '•••';

const plain = (word: string): string => word.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** Masks every student's namespace, and the words of one student's name, as in `ana-web`. */
export function withoutNames(text: string, name: string): string {
  const words = new Set(name.match(WORD)?.map(plain));
  words.add([...words].join(''));
  return text.replace(NAMESPACE, `student-${MASK}`).replace(WORD, (word) => (words.has(plain(word)) ? MASK : word));
}
