import type { Inline, Span } from '../../../../protocol/text/rich-text.ts';
import { translate, type Language } from '../../../../app/i18n/index.ts';
import { sourceOf } from '../../logic/conditions/query.ts';
import type { Test, TestStep } from '../../logic/schema.ts';
import type { Mismatch, TestFailure } from '../../logic/task-tests/result.ts';
import { fill } from '../../logic/values.ts';
import { commandSentence, type Wanted } from './command-sentence.ts';
import { conditionSentence } from './condition-sentence.ts';
import { durationText, type Sentence, type Translate } from './sentence.ts';

/** A failure as a sentence, and its technical details. */
export interface Explanation {
  readonly sentence: Sentence;
  /** The command that ran, or the query. */
  readonly subject: string;
  readonly isCommand: boolean;
  readonly expected: Inline;
  readonly found: Inline;
}

type Sides = Pick<Explanation, 'expected' | 'found'>;

const FILTERS = [
  'namespace',
  'selector',
  'node',
  'ready',
  'status',
  'where',
  'about',
  'state',
  'powered',
  'cut',
] as const;

const code = (text: string | number | boolean): Span => ({ text: String(text), code: true });
const listOf = (...parts: readonly (Span | false)[]): Inline =>
  parts.filter((part) => part !== false).flatMap((part, index) => (index === 0 ? [part] : [{ text: ', ' }, part]));

/** A query in one line, close to how kubectl would ask: `pods selector=app=web phase`. */
function subjectOf(query: Test): string {
  const { name = 'get' } = sourceOf(query) ?? {};
  const value = query[name as keyof Test] ?? '';
  const what = typeof value === 'object' ? Object.values(value).join(' ') : String(value);
  const filters = FILTERS.flatMap((field) => (query[field] === undefined ? [] : `${field}=${query[field]}`));
  const extract = name === 'cel' ? [] : (query.jsonpath?.replace(/^\{[^{}]*\.(\w+)\}$/, '$1') ?? query.cel ?? []);
  return [name === 'get' || name === 'cel' ? [] : name, what, filters, extract].flat().join(' ');
}

function conditionSides(
  { condition, isNegated, reading }: Extract<Mismatch, { condition: Test }>,
  t: Translate,
): Sides {
  const { equals, matches, atLeast, atMost, count, exists, answered, failed, cel, jsonpath } = condition;
  const comparisons = listOf(
    equals !== undefined && code(equals),
    matches !== undefined && code(`/${matches}/`),
    atLeast !== undefined && { text: t('atLeast', { value: String(atLeast) }) },
    atMost !== undefined && { text: t('atMost', { value: String(atMost) }) },
    answered !== undefined && { text: t('answeredShare', { share: answered }) },
    failed !== undefined && { text: t('failedShare', { share: failed }) },
  );
  const readsValue = comparisons.length > 0 || ((cel ?? jsonpath) !== undefined && (count ?? exists) === undefined);
  const amount = String(count ?? (exists === false ? 0 : '>= 1'))
    .replace('>=', '≥')
    .replace('<=', '≤');
  const plain = readsValue
    ? cel === undefined
      ? { text: t('aValue') }
      : code(true)
    : { text: t('matching', { amount }) };
  const wanted = comparisons.length > 0 ? comparisons : [plain];
  const { value = '', requests } = reading;
  const found = requests
    ? { text: t('requests', requests) }
    : !readsValue
      ? { text: t('matching', { amount: String(reading.count) }) }
      : value === ''
        ? { text: t('nothing') }
        : code(value);
  return { expected: isNegated ? [{ text: `${t('not')} ` }, ...wanted] : wanted, found: [found] };
}

function commandSides(
  { exitCode, output }: Extract<Mismatch, { command: string }>,
  wanted: Wanted,
  t: Translate,
): Sides {
  const pattern = wanted.output;
  const ending = wanted.fails ? t('anError') : t('exitCode', { code: wanted.exitCode ?? 0 });
  return {
    expected: listOf({ text: ending }, !!pattern && code(`/${pattern}/`)),
    found: listOf(
      { text: exitCode === undefined ? t('noEnd') : t('exitCode', { code: exitCode }) },
      output === '' ? !!pattern && { text: t('noOutput') } : code(output),
    ),
  };
}

/** What a test's step expected, and what it found. */
export function explain(
  failure: Pick<TestFailure, 'mismatch' | 'values'>,
  step: TestStep,
  language: Language,
): Explanation {
  const t = translate('taskTests', language);
  const { mismatch } = failure;
  const isCommand = 'command' in mismatch;
  const run: Wanted = typeof step === 'object' && 'run' in step ? step : {};
  const wanted = { ...run, output: run.output && fill(run.output, failure.values) };
  const { expected, found } = isCommand ? commandSides(mismatch, wanted, t) : conditionSides(mismatch, t);
  const fields = typeof step === 'object' ? step : {};
  const { within } = fields as { readonly within?: string };
  const lasting = 'expect' in fields ? (fields.expect as Test).for : undefined;
  const times = [
    'keep' in fields && t('throughout'),
    within && t('within', { duration: durationText(within, t) }),
    lasting && t('lasting', { duration: durationText(lasting, t) }),
  ].filter(Boolean);
  return {
    sentence: isCommand ? commandSentence(mismatch, wanted, t) : conditionSentence(mismatch, t),
    subject: isCommand ? mismatch.command : subjectOf(mismatch.condition),
    isCommand,
    expected: times.length === 0 ? expected : [...expected, { text: ` (${times.join(', ')})` }],
    found,
  };
}
