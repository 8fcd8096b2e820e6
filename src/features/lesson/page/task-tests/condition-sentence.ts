import { passes, type Evidence } from '../../logic/conditions/evaluate.ts';
import { differenceOf, fromBase64, literalOf } from '../../logic/conditions/near-miss.ts';
import { resourceOf } from '../../logic/conditions/objects.ts';
import type { Test } from '../../logic/schema.ts';
import { differenceSentence, durationText, fact, fallback, quote, type Sentence, type Translate } from './sentence.ts';

const BOUNDS = { '': 'exactly', '>=': 'atLeast', '<=': 'atMost', '>': 'moreThan', '<': 'fewerThan' } as const;
/** These field names mean little without their parent's. */
const VAGUE_FIELD = /^(name|value|type|kind|key|status|path|port|cpu|memory|storage|apiVersion)$/;
/** A pod template's fields, labels and annotations are clear without the way to them. */
const LONG_PATH = /^.*\btemplate\.spec\.|^metadata\.\w+\['(.+)'\]$/;

const isNamed = ({ get = '' }: Test): boolean => /\/[^*]+$/.test(get);

/** The name of the field that a JSONPath reads, unless it reads several. */
function fieldOf(jsonpath = ''): string | undefined {
  if (!/^\{[^{}]+\}$/.test(jsonpath)) return undefined;
  const path = jsonpath.replace(/\[(?!')[^\]]*\]/g, '');
  const names = [...path.matchAll(/'([^']+)'|(?:[\w/-]|\\\.)+/g)].map(([name, quoted]) => quoted ?? name);
  return names
    .slice(VAGUE_FIELD.test(names.at(-1) ?? '') ? -2 : -1)
    .join('.')
    .replaceAll('\\', '');
}

/** The objects that a query selects: "`pods` (Ready, `app=web`)". */
function selectionOf({ get = '', ready, status, selector, node, where }: Test, t: Translate): string {
  const filters = [
    ready !== undefined && t(ready ? 'filter.ready' : 'filter.notReady'),
    status?.split('|').join(t('filter.or')),
    selector && quote(selector),
    node && t('filter.node', { node: quote(node) }),
  ].filter(Boolean);
  const objects =
    filters.length === 0 ? quote(get) : t('filter.list', { objects: quote(get), filters: filters.join(', ') });
  return where ? t('filter.where', { objects }) : objects;
}

function requestsSentence({ condition, reading: { requests, count } }: Evidence, t: Translate): Sentence {
  const failed = requests?.failed ?? count;
  if (requests?.answered === 0 && failed === 0) return fact(t('says.noRequests'));
  if (failed === 0) return fallback(t('says.noneFailed'));
  if (!requests) return fact(t('says.failed', { count }));
  const counts = { failed, count: failed + requests.answered };
  // Without `since`, a share is about the last seconds, while the stage counts the whole test.
  if (condition.since !== undefined) return fact(t('says.failedOf', counts));
  return fact(t('says.lately', { ...counts, duration: durationText(condition.for ?? '2s', t) }));
}

function countSentence({ condition, isNegated, reading: { count } }: Evidence, t: Translate): Sentence {
  const objects = selectionOf(condition, t);
  // Without its `where`, which can't be put into words, the selection says little.
  const say = condition.where === undefined ? fact : fallback;
  const { get = '', ready, status, selector, node, where } = condition;
  if (count === 0 && isNamed(condition) && ready !== undefined && !(status ?? selector ?? node ?? where))
    return fallback(t(ready ? 'says.notReady' : 'says.stillReady', { object: quote(get) }));
  if (count === 0) {
    const { namespace = '*' } = condition;
    return fallback(t(namespace === '*' ? 'says.none' : 'says.noneIn', { objects, namespace: quote(namespace) }));
  }
  if (isNamed(condition)) return say(t('says.exists', { objects }));
  if (isNegated && condition.count !== undefined) return say(t('says.unwanted', { objects, amount: count }));
  const wanted = String(condition.count ?? 0);
  const bound = BOUNDS[wanted.replace(/[\d\s]/g, '') as keyof typeof BOUNDS];
  const expected = t(`amount.${bound}`, { amount: wanted.replace(/\D/g, '') });
  return say(t('says.amount', { objects, amount: count, expected }));
}

/** The expected and the found value. A Secret's data is decoded. */
function valuesOf({ condition, reading }: Evidence): readonly [string | undefined, string] {
  const { get = '', equals, matches, jsonpath, cel = '' } = condition;
  const expected = equals === undefined ? matches && literalOf(matches) : String(equals);
  const found = String(reading.value ?? '');
  if (resourceOf(get.split('/')[0]!) !== 'secrets' || !/\.data\b[^()]*$/.test(jsonpath ?? cel))
    return [expected, found];
  const [wanted, seen] = [expected && fromBase64(expected), fromBase64(found)];
  return wanted === undefined || seen === undefined ? [expected, found] : [wanted, seen];
}

function valueSentence(evidence: Evidence, t: Translate): Sentence {
  const { condition, isNegated, reading } = evidence;
  const { get, jsonpath, matches, atLeast, atMost } = condition;
  const field = fieldOf(jsonpath);
  const subject = get
    ? t(field ? 'subject.field' : 'subject.object', { field: quote(field ?? ''), object: quote(get) })
    : t('subject.value');
  const [text, value] = valuesOf(evidence);
  const difference = !isNegated && text && differenceOf(text, value);
  if (difference) return differenceSentence(difference, subject, text, t);
  if (!isNegated && jsonpath?.includes('.metadata.uid}') && text && !value.includes(text.slice(0, 36)))
    return fallback(t('says.replaced', { object: quote(get ?? '') }));
  const say = field ? fact : fallback;
  const found = quote(value);
  const isLow = atLeast !== undefined && !passes({ atLeast }, reading);
  const limit = isLow ? atLeast : atMost;
  const expected =
    text === undefined ? limit !== undefined && t(isLow ? 'atLeast' : 'atMost', { value: quote(limit) }) : quote(text);
  if (isNegated || !expected || expected === found)
    return say(t(value === '' ? 'says.unset' : 'says.wrong', { subject, found }));
  const isPart = text !== undefined && matches !== undefined && !value.includes(text) && !/^\^.*\$$/.test(matches);
  return say(t(value === '' ? 'says.unsetBut' : isPart ? 'says.without' : 'says.value', { subject, found, expected }));
}

function querySentence(evidence: Evidence, t: Translate): Sentence {
  const { condition, isNegated, reading } = evidence;
  const { get, cel, jsonpath, count, exists, equals, matches, atLeast, atMost } = condition;
  if (condition.users !== undefined) return requestsSentence(evidence, t);
  if (condition.for && !isNegated && passes(condition, reading))
    return fallback(t('says.tooBrief', { duration: durationText(condition.for, t) }));
  const compares = (equals ?? matches ?? atLeast ?? atMost) !== undefined;
  const readsValue = compares || (cel ?? jsonpath) !== undefined;
  if (get && (!readsValue || reading.count === 0 || !passes({ count, exists }, reading)))
    return countSentence(evidence, t);
  if (reading.wrongField && !isNegated && !compares) {
    const { path, expected, found } = reading.wrongField;
    const part = { get, jsonpath: `{${path}}`, equals: expected };
    return valueSentence({ condition: part, isNegated, reading: { count: 1, value: found } }, t);
  }
  if (readsValue && reading.value !== undefined && typeof reading.value !== 'boolean')
    return valueSentence(evidence, t);
  if (condition.process && condition.state === 'running' && !isNegated && reading.count === 0)
    return fallback(t('says.notRunning', { process: quote(condition.process) }));
  if (get) return fallback(t('says.objectUnmet', { objects: selectionOf({ ...condition, where: undefined }, t) }));
  const isTerminal = !isNegated && reading.count === 0 && (condition.command ?? condition.output) !== undefined;
  return fallback(t(isTerminal ? 'says.notInTerminal' : 'says.unmet'));
}

/** What the query that failed a condition found. */
export function conditionSentence(evidence: Evidence, t: Translate): Sentence {
  const { objects = [], wrongField } = evidence.reading;
  const sentence = querySentence(evidence, t);
  if (objects.length === 0 || wrongField || sentence.role !== 'fallback' || evidence.condition.for) return sentence;
  const namesByState = new Map<string, string[]>();
  for (const { name, fields } of objects) {
    const state = fields
      .map(({ path, value }) =>
        t(value === undefined ? 'field.unset' : 'field.value', {
          field: quote(path.replace(LONG_PATH, '$1')),
          value: quote(value ?? ''),
        }),
      )
      .join(', ');
    namesByState.set(state, [...(namesByState.get(state) ?? []), quote(name)]);
  }
  const states = [...namesByState].map(([fields, names]) =>
    t('field.list', { object: names.join(t('field.and')), fields }),
  );
  return fact(states.join(' '));
}
