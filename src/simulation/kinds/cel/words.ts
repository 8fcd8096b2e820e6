/** An error thrown by cel-js. */
interface PackageError {
  readonly summary?: string;
  readonly message: string;
  readonly range?: { readonly start: number; readonly end: number };
}

/**
 * Formats a compile error like cel-go: `compilation failed: ERROR: <input>:1:5: undefined field 'x'`, then the line and
 * a caret under the position. Differs: an error points to the column of the whole call, while cel-go points to its
 * operator. Syntax errors are shorter.
 */
export function compileError(expression: string, error: PackageError): string {
  const { start = 0 } = error.range ?? {};
  const words = compileWords(error.summary ?? error.message);
  const at = words.startsWith('undefined field') && expression[start - 1] === '.' ? start - 1 : start;
  const before = expression.slice(0, at).split('\n');
  const line = expression.split('\n')[before.length - 1] ?? '';
  const column = before.at(-1)!.length;
  return `compilation failed: ERROR: <input>:${before.length}:${column + 1}: ${words}\n | ${line}\n | ${'.'.repeat(column)}^`;
}

const compilePatterns: readonly (readonly [RegExp, (match: RegExpExecArray) => string])[] = [
  [/^No such key: (.*)$/s, ([, name]) => `undefined field '${name}'`],
  [/^Unknown variable: (.*)$/s, ([, name]) => `undeclared reference to '${name}' (in container '')`],
  [
    /^no such overload: (.*) (\S+) (.*)$/s,
    ([, left, operator, right]) => `found no matching overload for '_${operator}_' applied to '(${left}, ${right})'`,
  ],
  [
    /^found no matching overload for '(?:(.*)\.)?(\w+)\((.*)\)'$/s,
    ([, receiver, name, args]) =>
      `found no matching overload for '${name}' applied to '${receiver === undefined ? '' : `${receiver}.`}(${args})'`,
  ],
  [/^Logical operator requires bool operands, got '(.*)'$/s, ([, type]) => `expected type 'bool' but found '${type}'`],
  [
    /^Ternary branches must have the same type, got '(.*)' and '(.*)'$/s,
    ([, left, right]) => `found no matching overload for '_?_:_' applied to '(bool, ${left}, ${right})'`,
  ],
  [
    /^Unexpected token: EOF$/s,
    () =>
      `Syntax error: mismatched input '<EOF>' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}`,
  ],
  [
    /^(Unexpected|Expected|Unterminated|Invalid)(.*)$/s,
    ([all]) => `Syntax error: ${all.charAt(0).toLowerCase()}${all.slice(1)}`,
  ],
];

function compileWords(summary: string): string {
  for (const [pattern, words] of compilePatterns) {
    const match = pattern.exec(summary);
    if (match !== null) return words(match);
  }
  return summary;
}

const runtimePatterns: readonly (readonly [RegExp, (match: RegExpExecArray) => string])[] = [
  [/^No such key: index out of bounds, index (-?\d+).*$/s, ([, index]) => `index out of bounds: ${index}`],
  [/^No such key: (.*)$/s, ([, key]) => `no such key: ${key}`],
  [/^(no such overload).*$/s, () => 'no such overload'],
];

/** Formats an evaluation error like cel-go: `no such key: x`, `division by zero`. */
export function runtimeError(error: unknown): string {
  const { summary, message } = error as PackageError;
  const text = summary ?? message;
  for (const [pattern, words] of runtimePatterns) {
    const match = pattern.exec(text);
    if (match !== null) return words(match);
  }
  return text;
}
