/** Maps each particle placeholder to its two forms: after a final consonant, and after a vowel. */
const PARTICLES: Readonly<Record<string, readonly [string, string]>> = {
  '을(를)': ['을', '를'],
  '이(가)': ['이', '가'],
  '은(는)': ['은', '는'],
  '과(와)': ['과', '와'],
  '(으)로': ['으로', '로'],
};
const HANGUL = 0xac00;
const RIEUL = 8;
/** The final consonant index of each digit's reading: 영 일 이 삼 사 오 육 칠 팔 구. */
const DIGITS: readonly number[] = [21, RIEUL, 0, 16, 0, 0, 1, RIEUL, RIEUL, 0];

/** `web을(를)` becomes `web을`, `node-2이(가)` becomes `node-2가`. */
export function withParticles(text: string): string {
  if (!text.includes('(')) return text;
  return text.replace(
    /([^\s"'()`*]+)(["')`*]*)(을\(를\)|이\(가\)|은\(는\)|과\(와\)|\(으\)로)/g,
    (_, word: string, closing: string, both: string) => {
      const final = finalOf(word);
      const [after, plain] = PARTICLES[both]!;
      return word + closing + (final === 0 || (both === '(으)로' && final === RIEUL) ? plain : after);
    },
  );
}

/** The Unicode index of the final consonant in a word's pronunciation, or 0 for none. */
function finalOf(word: string): number {
  const last = word.at(-1)!;
  const code = last.charCodeAt(0) - HANGUL;
  if (code >= 0 && code < 11_172) return code % 28;
  if (last >= '0' && last <= '9') return DIGITS[Number(last)]!;
  return finalOfLatin(word.slice(word.search(/[a-z]+$/i)).toLowerCase());
}

/** A name with a vowel is read as a word. One without, such as a pod name's suffix, is read letter by letter. */
function finalOfLatin(word: string): number {
  if (!/[aeiouy]/.test(word)) return /[lr]$/.test(word) ? RIEUL : /[mn]$/.test(word) ? 16 : 0;
  if (/(l|le)$/.test(word)) return RIEUL;
  return /(m|n|ng|me|ne|ck|[aeiou][pbkt]|pp)$/.test(word) ? 16 : 0;
}
