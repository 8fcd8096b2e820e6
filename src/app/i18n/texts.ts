import i18next, { type TFunction } from 'i18next';
import { useSyncExternalStore } from 'react';
import type * as homework from '../../features/homework/text/en/homework.ts';
import type * as handout from '../../features/slides/text/en/handout.ts';
import type * as importing from '../../features/import/text/en/importing.ts';
import type * as initial from './en/index.ts';
import type * as classroom from '../../features/classroom/text/en/classroom.ts';
import type * as drill from '../../features/drill/text/en/drill.ts';
import type * as lazy from './en/lazy.ts';
import type * as editor from '../../features/lesson/text/en/lesson-editor.ts';
import type * as terminalDialogs from './en/terminal-dialogs.ts';
import { withParticles } from './particles.ts';
import type { Translation } from './translation.ts';

export type Language = 'en' | 'ko';
type Resources = typeof initial &
  typeof classroom &
  typeof drill &
  typeof lazy &
  typeof editor &
  typeof homework &
  typeof handout &
  typeof importing &
  typeof terminalDialogs;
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

interface Bundles {
  initial(): Promise<Translation<typeof initial>>;
  classroom(): Promise<Translation<typeof classroom>>;
  drill(): Promise<Translation<typeof drill>>;
  lazy(): Promise<Translation<typeof lazy>>;
  homework(): Promise<Translation<typeof homework>>;
  editor(): Promise<Translation<typeof editor>>;
  terminalDialogs(): Promise<Translation<typeof terminalDialogs>>;
  importing(): Promise<Translation<typeof importing>>;
  handout(): Promise<Translation<typeof handout>>;
}

/** Each language is several downloads. The return types make a namespace that is missing in Korean a compile error. */
const bundles: Record<Language, Bundles> = {
  en: {
    initial: () => import('./en/index.ts'),
    classroom: () => import('../../features/classroom/text/en/classroom.ts'),
    drill: () => import('../../features/drill/text/en/drill.ts'),
    lazy: () => import('./en/lazy.ts'),
    homework: () => import('../../features/homework/text/en/homework.ts'),
    editor: () => import('../../features/lesson/text/en/lesson-editor.ts'),
    terminalDialogs: () => import('./en/terminal-dialogs.ts'),
    importing: () => import('../../features/import/text/en/importing.ts'),
    handout: () => import('../../features/slides/text/en/handout.ts'),
  },
  ko: {
    initial: () => import('./ko/index.ts'),
    classroom: () => import('../../features/classroom/text/ko/classroom.ts'),
    drill: () => import('../../features/drill/text/ko/drill.ts'),
    lazy: () => import('./ko/lazy.ts'),
    homework: () => import('../../features/homework/text/ko/homework.ts'),
    editor: () => import('../../features/lesson/text/ko/lesson-editor.ts'),
    terminalDialogs: () => import('./ko/terminal-dialogs.ts'),
    importing: () => import('../../features/import/text/ko/importing.ts'),
    handout: () => import('../../features/slides/text/ko/handout.ts'),
  },
};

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

const loaded = new Set<string>();
const listeners = new Set<() => void>();
/** The language asked for last. It is shown once its text has loaded. */
let requested: Language = 'en';
/** The bundles that a change of language has to load. */
const needed = new Set<keyof Bundles>(['initial']);

const currentLanguage = (): Language => (i18next.language === 'ko' ? 'ko' : 'en');

async function load(language: Language, bundle: keyof Bundles): Promise<void> {
  const name = `${language}/${bundle}`;
  if (loaded.has(name)) return;
  const namespaces = await bundles[language][bundle]();
  if (loaded.has(name)) return;
  for (const [namespace, messages] of Object.entries(namespaces))
    i18next.addResourceBundle(language, namespace, messages, false, false, { skipCopy: true });
  loaded.add(name);
  for (const listener of listeners) listener();
}

/** Switches the language once its text has loaded. Await it before the first render. */
export async function changeLanguage(language: Language): Promise<void> {
  requested = language;
  await Promise.all([...needed].map((bundle) => load(language, bundle)));
  if (requested !== language) return;
  if (typeof document !== 'undefined') document.documentElement.lang = language;
  if (i18next.language === language) return;
  await i18next.changeLanguage(language);
  for (const listener of listeners) listener();
}

/**
 * Loads the namespaces of `lazy.ts`. `lazy()` does this for components, so only other code that reads them has to
 * await it. With a language, it loads all text of that language without switching to it.
 */
export async function loadTexts(language: Language = requested): Promise<void> {
  needed.add('lazy');
  await Promise.all([load(language, 'initial'), load(language, 'lazy')]);
}

/** Loads the text of a feature that few visits need. It isn't in `lazy.ts`, because most visits download that. */
export async function loadBundle(bundle: Exclude<keyof Bundles, 'initial' | 'lazy'>): Promise<void> {
  needed.add(bundle);
  await load(requested, bundle);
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
    text = format(key, ...values);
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

const loadedState = (): string => `${currentLanguage()}/${loaded.size}`;

/** The current language. The component also renders again when more text has loaded. */
export function useLanguage(): Language {
  useSyncExternalStore(subscribe, loadedState);
  return currentLanguage();
}
