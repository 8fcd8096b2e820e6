import i18next, { type TFunction } from 'i18next';
import { useSyncExternalStore } from 'react';
import { formatNumber } from './clock.ts';
import type * as initial from './en/index.ts';
import type * as lazy from './en/lazy.ts';
import type * as terminalDialogs from './en/terminal-dialogs.ts';
import { withParticles } from '../../protocol/korean/particles.ts';
import type { Translation } from './translation.ts';

export type Language = 'en' | 'ko';

/** The English namespaces, by owner. Each feature adds its own in `text/index.ts`. */
export interface TextOwners {
  app: typeof initial & typeof lazy & typeof terminalDialogs;
}

type Intersection<Union> = (Union extends unknown ? (value: Union) => void : never) extends (value: infer All) => void
  ? All
  : never;
type Resources = Intersection<TextOwners[keyof TextOwners]>;
export type Namespace = keyof Resources;
export type Translate<N extends Namespace> = TFunction<N>;

declare module 'i18next' {
  interface CustomTypeOptions {
    defaultNS: 'shell';
    resources: Resources;
  }
}

interface Texts<N extends Namespace> {
  readonly t: Translate<N>;
  readonly i18n: typeof i18next;
}

/** Namespaces that download together, one language at a time. */
export interface TextBundle {
  readonly download: Readonly<Record<Language, () => Promise<object>>>;
  /** Loads the bundle in the current language, and again whenever the language changes. */
  load(): Promise<void>;
}

/** Declares a bundle. A namespace or key that is missing in Korean is a compile error. */
export function textBundle<English extends object>(
  en: () => Promise<English>,
  ko: () => Promise<Translation<NoInfer<English>>>,
): TextBundle {
  const bundle: TextBundle = {
    download: { en, ko },
    load: () => (needed.add(bundle), load(requested, [bundle])),
  };
  return bundle;
}

/** The text of the terminal's editor and of the dialog that copies files. */
export const terminalDialogTexts = textBundle(
  () => import('./en/terminal-dialogs.ts'),
  () => import('./ko/terminal-dialogs.ts'),
);

/** The glossary alone, for a first visit's steps. It's also a part of the lazy text. */
export const glossaryTexts = textBundle(
  () => import('./en/glossary.ts'),
  () => import('./ko/glossary.ts'),
);

/** The bundles that the whole page can rely on. */
export interface PageTexts {
  /** Loads before the first render. */
  readonly initial?: TextBundle;
  /** Loads with the first lazy component or action. */
  readonly lazy?: TextBundle;
}

const pageTexts = new Set<PageTexts>([
  {
    initial: textBundle(
      () => import('./en/index.ts'),
      () => import('./ko/index.ts'),
    ),
    lazy: textBundle(
      () => import('./en/lazy.ts'),
      () => import('./ko/lazy.ts'),
    ),
  },
]);

/** Adds a feature's text to the page's. Call it before `changeLanguage`. */
export const addTexts = (texts: PageTexts): void => void pageTexts.add(texts);

const bundlesOf = (kind: keyof PageTexts): TextBundle[] => [...pageTexts].flatMap((texts) => texts[kind] ?? []);

// Don't escape values: React does that.
void i18next.init({
  lng: 'en',
  fallbackLng: false,
  resources: {},
  ns: [],
  defaultNS: 'shell',
  initAsync: false,
  interpolation: { escapeValue: false },
});

const loaded = { en: new Set<TextBundle>(), ko: new Set<TextBundle>() };
const listeners = new Set<() => void>();
/** The language asked for last. It is shown once its text has loaded. */
let requested: Language = 'en';
/** The bundles that a change of language has to load, besides the initial ones. */
const needed = new Set<TextBundle>();

export const currentLanguage = (): Language => (i18next.language === 'ko' ? 'ko' : 'en');

/** The bundles become available together, so that a view never has only part of its text. */
async function load(language: Language, bundles: readonly TextBundle[]): Promise<void> {
  const isMissing = (bundle: TextBundle): boolean => !loaded[language].has(bundle);
  const missing = bundles.filter(isMissing);
  const downloads = await Promise.all(missing.map((bundle) => bundle.download[language]()));
  if (!missing.some(isMissing)) return;
  for (const [namespace, messages] of downloads.flatMap(Object.entries))
    i18next.addResourceBundle(language, namespace, messages, false, false, { skipCopy: true });
  for (const bundle of missing) loaded[language].add(bundle);
  for (const listener of listeners) listener();
}

/** Switches the language once its text has loaded. Await it before the first render. */
export async function changeLanguage(language: Language): Promise<void> {
  requested = language;
  await load(language, [...bundlesOf('initial'), ...needed]);
  if (requested !== language) return;
  // Setting it restyles the whole page, even to the same value.
  if (typeof document !== 'undefined' && document.documentElement.lang !== language)
    document.documentElement.lang = language;
  if (i18next.language === language) return;
  await i18next.changeLanguage(language);
  for (const listener of listeners) listener();
}

/**
 * Loads the page's lazy text, as `ui/lazy.tsx` does for the code that it loads. With a language, it loads the page's
 * text in that language without switching to it.
 */
export async function loadTexts(language: Language = requested): Promise<void> {
  for (const bundle of bundlesOf('lazy')) needed.add(bundle);
  await load(language, [...bundlesOf('initial'), ...bundlesOf('lazy')]);
}

/** A whole namespace, for tables that are searched or listed. Undefined until it has loaded, which this call starts. */
export function messagesOf<N extends Namespace>(
  namespace: N,
  language: Language = currentLanguage(),
): Translation<Resources[N]> | undefined {
  const messages = i18next.getResourceBundle(language, namespace) as Translation<Resources[N]> | undefined;
  // A failed download is reported by the lazy component that needs it.
  if (!messages) loadTexts(language).catch(() => {});
  return messages;
}

const cache = new Map<string, Texts<Namespace>>();
const MAX_CACHED = 2_000;
const notLoaded = { t: () => '', i18n: i18next } as unknown as Texts<Namespace>;

/** The placeholders that hold amounts. Other numbers, such as ports and revisions, have no thousands separators. */
const AMOUNT =
  /^(count|total|amount|nodes|pods|ready|troubled|failed|answered|shown|evaluated|feasible|desired|actual|wanted|rate|watchers|keys|entries|cpu|memory)$/;

/** Formats large amounts. i18next interpolates `replace`, and still picks the plural form by the numeric `count`. */
function withSeparators(values: unknown): unknown {
  const large = Object.entries(values ?? {}).filter(
    ([name, value]) => typeof value === 'number' && value >= 1_000 && AMOUNT.test(name),
  );
  if (large.length === 0) return values;
  const formatted = Object.fromEntries(large.map(([name, value]) => [name, formatNumber(value as number)]));
  return { ...(values as object), replace: { ...(values as object), ...formatted } };
}

/** Results are cached because animated components ask for the same text on every frame. */
function textsOf(namespace: Namespace, language: Language): Texts<Namespace> {
  const name = `${language}/${namespace}`;
  const cached = cache.get(name);
  if (cached) return cached;
  if (!messagesOf(namespace, language)) return notLoaded;
  const format = i18next.getFixedT(language, namespace) as unknown as (key: string, ...values: unknown[]) => string;
  const results = new Map<string, string>();
  const t = (key: string, ...values: unknown[]): string => {
    const id = values.length === 0 ? key : key + JSON.stringify(values);
    let text = results.get(id);
    if (text !== undefined) return text;
    if (results.size >= MAX_CACHED) results.clear();
    text = format(key, ...values.map(withSeparators));
    if (language === 'ko' && typeof text === 'string') text = withParticles(text);
    results.set(id, text);
    return text;
  };
  const texts = { t: t as unknown as Translate<Namespace>, i18n: i18next };
  cache.set(name, texts);
  return texts;
}

/** The `t` of a namespace, for code outside React: `translate('stage')('now.quota')`. */
export const translate = <N extends Namespace>(namespace: N, language: Language = currentLanguage()): Translate<N> =>
  textsOf(namespace, language).t as unknown as Translate<N>;

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/**
 * The text of a namespace in the current language: `const { t } = useTexts('stage')`. `t` is stable until the
 * language changes. If the namespace hasn't loaded yet, `t` returns '' and the component renders again when it has.
 */
export const useTexts = <N extends Namespace>(namespace: N): Texts<N> =>
  useSyncExternalStore(subscribe, () => textsOf(namespace, currentLanguage())) as unknown as Texts<N>;

const loadedState = (): string => `${currentLanguage()}/${loaded.en.size + loaded.ko.size}`;

/** The current language. The component also renders again when more text has loaded. */
export function useLanguage(): Language {
  useSyncExternalStore(subscribe, loadedState);
  return currentLanguage();
}
