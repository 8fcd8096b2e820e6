// Records the key and the values of each text that the page formats, so that a check can read a sentence on the screen as
// data, in either language.
import i18next from 'i18next';
import { onTestFinished, vi } from 'vitest';
import { withParticles, type TextBundle } from '../../src/app/i18n/index.ts';

/** A text's values. Each text has only some of them. */
export type Values = Readonly<
  Record<'count' | 'ready' | 'desired' | 'wanted' | 'total', number> &
    Record<'name' | 'namespace' | 'node' | 'runtime' | 'context', string> &
    Record<string, unknown>
>;

/** A text as the page asked for it. `key` starts with its namespace: `stage:service.endpoints`. */
export interface Said {
  readonly key: string;
  readonly values: Values;
  /** Without its markup. */
  readonly text: string;
  /** What is missing from it, in this language or in the other one. */
  readonly gap: string | undefined;
}

const isBundle = (value: object): value is TextBundle => 'download' in value;
const bundlesIn = (value: unknown): TextBundle[] =>
  typeof value !== 'object' || value === null
    ? []
    : isBundle(value)
      ? [value]
      : Object.values(value).flatMap(bundlesIn);

/** All text in both languages. The page's own copy stays as incomplete as it would be for a user. */
const everyText = i18next.createInstance({ fallbackLng: false, resources: {} });
await everyText.init();
const bundles = bundlesIn(import.meta.glob('../../src/**/text/index.ts', { eager: true }));
const own = import.meta.glob<object>('../../src/app/i18n/{en,ko}/{index,lazy,terminal-dialogs}.ts', { eager: true });
for (const language of ['en', 'ko'] as const) {
  const downloads = await Promise.all(bundles.map(({ download }) => download[language]()));
  const modules = Object.entries(own).flatMap(([path, module]) => (path.includes(`/${language}/`) ? module : []));
  for (const [namespace, messages] of [...modules, ...downloads].flatMap(Object.entries))
    everyText.addResourceBundle(language, namespace, messages);
}

const isBlank = (value: unknown): boolean => value === undefined || value === null || Number.isNaN(value);

function gapIn(key: string, values: Record<string, unknown>, lng: string): string | undefined {
  const options = { ...values, lng, skipInterpolation: true };
  if (!everyText.exists(key, options) && values['defaultValue'] === undefined) return `${key} has no text in ${lng}`;
  const template = String(everyText.t(key as never, options));
  const name = [...template.matchAll(/\{\{(\w+)\}\}/g)].map(([, one]) => one!).find((one) => isBlank(values[one]));
  return name && `${key} has no value for ${name} in ${lng}`;
}

export const plain = (text: string): string =>
  text
    .replace(/\*\*|`/g, '')
    .replace(/\s+/g, ' ')
    .trim();

/** By their text. The page caches what it has formatted, so this is never cleared either. */
const recorded = new Map<string, Map<string, Said>>();

function record(name: string, { lng, ns, ...given }: Record<string, unknown>, result: unknown): void {
  if (typeof result !== 'string') return;
  const key = name.includes(':') ? name : `${String(ns)}:${name}`;
  const text = plain(lng === 'ko' ? withParticles(result) : result);
  const values = given as Values;
  const gap = gapIn(key, values, 'en') ?? gapIn(key, values, 'ko');
  recorded.set(text, (recorded.get(text) ?? new Map<string, Said>()).set(key, { key, values, text, gap }));
}

/** Records texts until the test ends. */
export function recordTexts(): void {
  const format = i18next.t.bind(i18next) as (key: string, options: Record<string, unknown>) => unknown;
  const spy = vi.spyOn(i18next, 't').mockImplementation(((key: string, options: Record<string, unknown> = {}) => {
    const result = format(key, options);
    record(key, options, result);
    spy.mockClear();
    return result;
  }) as never);
  onTestFinished(() => spy.mockRestore());
}

const TEXT_ATTRIBUTES = ['aria-label', 'aria-description', 'aria-valuetext', 'title', 'data-text'];
const WITH_ATTRIBUTES = TEXT_ATTRIBUTES.map((name) => `[${name}]`).join();
const INLINE = /^(B|I|CODE|SPAN|A|tspan)$/;

/** An element's text, with a line break where it would show a gap. */
function linesOf(node: Node): string {
  if (!(node instanceof Element)) return node.textContent ?? '';
  let text = '';
  for (let child = node.firstChild; child; child = child.nextSibling) text += linesOf(child);
  return INLINE.test(node.tagName) || node.matches('p button, h2 button') ? text : `\n${text}\n`;
}

/** Everything that can be read or heard in an element. */
export function textOf(element: Element): string {
  const attributes = [element, ...element.querySelectorAll(WITH_ATTRIBUTES)].flatMap((one) =>
    TEXT_ATTRIBUTES.flatMap((name) => one.getAttribute(name) ?? []),
  );
  return [...linesOf(element).split('\n'), ...attributes].map(plain).filter(Boolean).join('\n');
}

/** Whether `text` is in `whole`, and isn't the end or the start of a longer number. */
function contains(whole: string, text: string): boolean {
  for (let at = whole.indexOf(text); at >= 0; at = whole.indexOf(text, at + 1)) {
    const [before, after] = [whole.slice(Math.max(0, at - 2), at), whole[at + text.length] ?? ''];
    if (!(/^\d/.test(text) && /\d[,.]?$/.test(before)) && !(/\d$/.test(text) && /\d/.test(after))) return true;
  }
  return false;
}

/** The recorded texts that `isWanted` accepts and that are in `whole`. One that is part of a longer one is left out. */
export function saidIn(whole: string, isWanted: (said: Said) => unknown): Said[] {
  const found = [...recorded].flatMap(([text, all]) => {
    const wanted = [...all.values()].filter(isWanted);
    return wanted.length > 0 && text !== '' && contains(whole, text) ? wanted : [];
  });
  const isOnItsOwn = ({ text }: Said): boolean =>
    contains(
      found.reduce(
        (rest, other) => (other.text.length > text.length ? rest.replaceAll(other.text, '\n') : rest),
        whole,
      ),
      text,
    );
  return found.filter(isOnItsOwn);
}
