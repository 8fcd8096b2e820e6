// Puts a mistake into words, in any language.
import type { ObjectName } from '../protocol/commands/import.ts';
import type { Fix, Mistake, Values } from './model.ts';
import { fieldName, present } from './sides.ts';

/** Fills in the text with a key such as `rules.claim.title`. As in i18next, `context` and `count` select a variant. */
export type Say = (key: string, values?: Values) => string;

export interface MistakeWords {
  /** The cause in one sentence, without markup. */
  readonly cause: string;
  /** The same with its symptom, and with a warning if it's only suspected. */
  readonly title: string;
  /** Both sides. It has `code`, and a `LINE_MARKER` where each side's line goes. */
  readonly text: string;
  readonly assumption: string | undefined;
}

export const LINE_MARKER = /§(\d)/g;
const MAX_VALUE_LENGTH = 160;

export const shortLabel = ({ kind, namespace = 'default', name }: ObjectName): string =>
  `${kind} ${namespace === 'default' ? '' : `${namespace}/`}${name}`;

/** The user's values must not become markup. */
function asText(value: Values[string]): Values[string] {
  if (typeof value !== 'string') return value;
  const line = value.trim().replace(/\s+/g, ' ').replace(/[`§]/g, "'").replaceAll('{{', '{ {');
  return line.length > MAX_VALUE_LENGTH ? `${line.slice(0, MAX_VALUE_LENGTH)}…` : line;
}

const plain = (values: Values = {}): Values =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [key, asText(value)]));

export const isRejection = ({ rule }: Mistake): boolean => rule === 'rejected' || rule === 'unreadable';

export function wordsOf(mistake: Mistake, say: Say): MistakeWords {
  const {
    rule,
    variant,
    sides: [first = {}, second = {}],
    assumes,
  } = mistake;
  const values = plain({
    object: first.object && shortLabel(first.object),
    other: second.object && shortLabel(second.object),
    objectKind: first.object?.kind,
    otherKind: second.object?.kind,
    first: first.value,
    second: second.value,
    name: fieldName(first),
    ...mistake.values,
    context: variant,
  });
  const cause = say(`rules.${rule}.title`, values);
  if (isRejection(mistake))
    return {
      cause,
      title: cause,
      text: variant && variant !== 'file' ? say(`hints.${variant}`, values) : '',
      assumption: undefined,
    };
  // These titles say the symptom themselves.
  const symptom = rule === 'unexplained' || mistake.symptom === 'noEndpoints' ? undefined : mistake.symptom;
  const form = symptom ? (assumes ? 'shownAndSuspected' : 'shown') : assumes && rule !== 'unexplained' && 'suspected';
  const parts = {
    symptom: symptom && say(`symptoms.${symptom}`),
    clause: cause.replace(/^(The|An?|No|Several|Your) /, (word) => word.toLowerCase()),
  };
  return {
    cause,
    title: form ? say(`headline.${form}`, parts) : cause,
    text: say(`rules.${rule}.text`, values),
    assumption: assumes && say(`assumptions.${assumes}`),
  };
}

/** The text and its assumption, where there are no lines to refer to. */
export const withoutLines = ({ text, assumption }: MistakeWords): string =>
  present(text.replace(LINE_MARKER, ''), assumption).join(' ');

export const labelOf = ({ label, values }: Fix, say: Say): string => say(`fixes.${label}`, plain(values));
