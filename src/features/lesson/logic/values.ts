import { withParticles } from '../../../protocol/korean/particles.ts';
import type { Inline, LessonLanguage } from './lesson.ts';

/** The values that a lesson has read from the cluster, by name. */
export type Values = Readonly<Record<string, string | number>>;

const PLACEHOLDER = /\{\{([a-zA-Z]\w*)\}\}/g;
/** These belong to a Go template, as in `kubectl get -o go-template`. */
const TEMPLATE_KEYWORDS: ReadonlySet<string> = new Set(['end', 'else', 'break', 'continue']);

/** The names of the `{{values}}` in a text. */
export const placeholdersIn = (text: string): string[] =>
  [...text.matchAll(PLACEHOLDER)].map(([, name]) => name!).filter((name) => !TEMPLATE_KEYWORDS.has(name));

/** Replaces each known `{{name}}` in a text. */
export const fill = (text: string, values: Values): string =>
  text.includes('{{')
    ? text.replace(PLACEHOLDER, (whole, name: string) => (Object.hasOwn(values, name) ? String(values[name]) : whole))
    : text;

/** Values are filled in after the Markdown was read, so they stay text. */
export function fillInline(spans: Inline, values: Values, language: LessonLanguage): Inline {
  const filled = spans.map((span) => ({ ...span, text: fill(span.text, values) }));
  if (language !== 'ko') return filled;
  // A particle depends on the word before it, which may be in another span.
  return filled.map((span, index) => {
    const before = withParticles(filled[index - 1]?.text.slice(-40) ?? '');
    return span.code ? span : { ...span, text: withParticles(before + span.text).slice(before.length) };
  });
}

/** A copy of JSON data with the values filled into all of its strings. */
export function fillAll<T>(data: T, values: Values): T {
  if (typeof data === 'string') return fill(data, values) as T;
  if (Array.isArray(data)) return data.map((item: unknown) => fillAll(item, values)) as T;
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([name, item]) => [name, fillAll(item, values)])) as T;
}

const UNIT_US: Readonly<Record<string, number>> = { ms: 1_000, s: 1_000_000, m: 60_000_000 };

/** Converts a duration that the schema accepted, such as `10s`, to microseconds. */
export const durationUs = (duration: string): number => parseInt(duration) * UNIT_US[duration.replace(/^\d+/, '')]!;
