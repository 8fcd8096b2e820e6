import type { ToolCall } from './call.ts';
import { expressionOf } from './expression.ts';

const levels: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  ['<', '<=', '=', '==', '!=', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];

/** `expr 1 + 2`, `expr "$a" : 'x\(.*\)'`. Exits with 1 if the result is 0 or empty. Source: POSIX 2017, expr. */
export function expr({ words, out, err }: ToolCall): number {
  try {
    const reader = new Reader(words.slice(1));
    const value = reader.level(0);
    if (!reader.isDone || words.length === 1) throw 'syntax error';
    out(`${value}\n`);
    return Number(value === '' || /^-?0+$/.test(value));
  } catch (problem) {
    if (typeof problem !== 'string') throw problem;
    err(`expr: ${problem}\n`);
    return 2;
  }
}

class Reader {
  private at = 0;
  private depth = 0;
  private readonly words: readonly string[];

  constructor(words: readonly string[]) {
    this.words = words;
  }

  get isDone(): boolean {
    return this.at >= this.words.length;
  }

  level(depth: number): string {
    if (depth === levels.length) return this.operand();
    let left = this.level(depth + 1);
    while (levels[depth].includes(this.words[this.at]))
      left = apply(this.words[this.at++], left, this.level(depth + 1));
    return left;
  }

  private operand(): string {
    const word = this.words[this.at++];
    if (word === undefined || ++this.depth > 200) throw 'syntax error';
    if (word === 'length') return String(this.operand().length);
    if (word === 'substr')
      return this.operand()
        .slice(Number(this.operand()) - 1)
        .slice(0, Number(this.operand()));
    if (word === 'index') {
      const [text, letters] = [this.operand(), this.operand()];
      return String([...text].findIndex((letter) => letters.includes(letter)) + 1);
    }
    if (word === 'match') return apply(':', this.operand(), this.operand());
    if (word !== '(') return word;
    const inner = this.level(0);
    if (this.words[this.at++] !== ')') throw 'syntax error';
    return inner;
  }
}

const isNumber = (text: string): boolean => /^-?\d+$/.test(text);
const isTrue = (text: string): boolean => text !== '' && !/^-?0+$/.test(text);

function apply(operator: string, a: string, b: string): string {
  if (operator === '|') return isTrue(a) ? a : b;
  if (operator === '&') return isTrue(a) && isTrue(b) ? a : '0';
  if (operator === ':') {
    const found = expressionOf(b, false)?.exec(a);
    const fits = found?.index === 0 ? found : undefined;
    return /\\\(/.test(b) ? (fits?.groups[1] ?? '') : String(fits?.text.length ?? 0);
  }
  const numbers = isNumber(a) && isNumber(b);
  if (/[<>=]/.test(operator)) {
    const order = numbers ? Number(BigInt(a) - BigInt(b)) : a < b ? -1 : a > b ? 1 : 0;
    const holds = {
      '<': order < 0,
      '<=': order <= 0,
      '=': order === 0,
      '==': order === 0,
      '!=': order !== 0,
      '>=': order >= 0,
      '>': order > 0,
    };
    return holds[operator as '='] ? '1' : '0';
  }
  if (!numbers) throw 'non-numeric argument';
  const [x, y] = [BigInt(a), BigInt(b)];
  if ((operator === '/' || operator === '%') && y === 0n) throw 'division by zero';
  const value =
    operator === '+' ? x + y : operator === '-' ? x - y : operator === '*' ? x * y : operator === '/' ? x / y : x % y;
  return String(BigInt.asIntN(64, value));
}
