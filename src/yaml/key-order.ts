const isLetter = (rune: string): boolean => /\p{L}/u.test(rune);
const isDigit = (rune: string | undefined): boolean => rune !== undefined && /\p{Nd}/u.test(rune);

/**
 * Compares keys in the order that goyaml writes them: `a2` before `a10`, and non-letters before letters. Source:
 * sigs.k8s.io/yaml v1.4 goyaml.v2 sorter.go, keyList.Less (behavior only).
 */
export function compareKeys(one: string, other: string): number {
  if (one === other) return 0;
  const [a, b] = [[...one], [...other]];
  const at = a.findIndex((rune, i) => rune !== b[i]);
  if (at < 0 || at >= b.length) return a.length - b.length;
  const [x, y] = [a[at]!, b[at]!];
  if (isLetter(x) || isLetter(y)) return isLetter(x) === isLetter(y) ? byCode(x, y) : isLetter(x) ? 1 : -1;
  return byNumber(a, b, at) || byCode(x, y);
}

const byCode = (a: string, b: string): number => a.codePointAt(0)! - b.codePointAt(0)!;

/** Compares the numbers at the first difference by value, then by length. */
function byNumber(a: readonly string[], b: readonly string[], at: number): number {
  // A zero after another digit is significant, so a leading 1 is added to preserve it.
  const lead = (a[at] === '0' || b[at] === '0') && followsNumber(a, at) ? '1' : '';
  const [x, y] = [lead + digitsAt(a, at), lead + digitsAt(b, at)];
  return Number(x) - Number(y) || x.length - y.length;
}

function followsNumber(runes: readonly string[], at: number): boolean {
  for (let i = at - 1; i >= 0 && isDigit(runes[i]); i--) if (runes[i] !== '0') return true;
  return false;
}

function digitsAt(runes: readonly string[], at: number): string {
  let end = at;
  while (isDigit(runes[end])) end++;
  return runes.slice(at, end).join('');
}
