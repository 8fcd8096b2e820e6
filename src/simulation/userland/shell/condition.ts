import { reportLimit } from './limits.ts';
import type { Process } from '../../engine/index.ts';
import { expressionOf } from '../tools/expression.ts';
import { evaluate } from '../tools/test.ts';
import { Expander } from './expand.ts';
import { matches } from './pattern.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';
import type { Condition, Word } from './syntax.ts';

/** Evaluates `[[ … ]]`. Returns 0 if it's true and 1 if it's false. */
export function* holds(condition: Condition, shell: Shell, streams: Streams): Process<number> {
  switch (condition.kind) {
    case 'not':
      return Number((yield* holds(condition.inner, shell, streams)) === 0);
    case 'and':
      return (yield* holds(condition.left, shell, streams)) || (yield* holds(condition.right, shell, streams));
    case 'or':
      return (yield* holds(condition.left, shell, streams)) && (yield* holds(condition.right, shell, streams));
    case 'test':
      return yield* test(condition, shell, streams);
  }
}

function* test({ operator, words }: Condition & { kind: 'test' }, shell: Shell, streams: Streams): Process<number> {
  const expander = new Expander(shell, streams);
  const first = yield* expander.text(words[0]);
  if (shell.options.has('x')) {
    const shown =
      words.length === 1 ? [operator, first] : [first, operator, yield* compared(words[1], operator, expander)];
    streams.err(`${shell.variables.get('PS4') ?? '+ '}[[ ${shown.join(' ')} ]]\n`);
  }
  if (words.length === 1) {
    if (operator === '-v') return Number(shell.value(first) === undefined);
    return evaluate([operator, first], shell, streams.err, '[[');
  }
  if (operator === '=~') {
    const source = yield* expander.expression(words[1]);
    try {
      return expressionFits(first, source, shell);
    } catch (error) {
      return reportLimit(error, `${shell.prefix()}[[`, streams.err);
    }
  }
  if (operator === '=' || operator === '==') return Number(!matches(first, yield* expander.pattern(words[1])));
  if (operator === '!=') return Number(matches(first, yield* expander.pattern(words[1])));
  const second = yield* expander.text(words[1]);
  if (operator === '<' || operator === '>') return Number(!(operator === '<' ? first < second : first > second));
  return evaluate([first, operator, second], shell, streams.err, '[[');
}

/** Formats the right operand as `set -x` shows it. A quoted pattern has a backslash before each character. */
function* compared(word: Word, operator: string, expander: Expander): Process<string> {
  const text = yield* expander.text(word);
  const isLiteral = /^(==?|!=)$/.test(operator) && word.every((part) => part.kind !== 'text' || part.quoted);
  return isLiteral ? text.replace(/[^]/g, '\\$&') : text;
}

/** Matches a regex and stores its capture groups in BASH_REMATCH. */
function expressionFits(text: string, source: string, shell: Shell): number {
  const expression = expressionOf(source, true);
  if (!expression) return 2;
  const found = expression.exec(text);
  shell.variables.declare('BASH_REMATCH', {}, new Map((found?.groups ?? []).map((one, i) => [String(i), one ?? ''])));
  return Number(!found);
}
