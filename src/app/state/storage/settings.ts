import { createStore } from 'zustand/vanilla';
import { preferredLanguage } from './preferred-language.ts';

export type Theme = 'system' | 'light' | 'dark';
export type Language = 'en' | 'ko';

/** The user's preferences. None of them affect the simulation. */
export interface Settings {
  readonly theme: Theme;
  readonly language: Language;
  readonly motion: 'system' | 'reduced';
  /** The inspector shows the stage's legend while nothing is selected. */
  readonly inspectorOpen: boolean;
  readonly drawerOpen: boolean;
  /** Shows activity per lane on the timeline, and message counts per kind on the stage. */
  readonly instruments: boolean;
  /** Id of the panel that is open in the drawer. */
  readonly drawerPanel: string;
  /** The height of the drawer. Sizes are in CSS pixels, and 0 means the default. */
  readonly drawerHeight: number;
  /** The height of the inspector or the rail's panel below another pane. */
  readonly inspectorHeight: number;
  readonly columnWidth: number;
  readonly columnCollapsed: boolean;
  /** The layers of the Cluster view that are always shown. */
  readonly layers: readonly string[];
  /** Kinds of messages that the stage does not show. */
  readonly hiddenMessages: readonly string[];
  /** The rail's open tab, or '' when the rail is collapsed. */
  readonly railTab: '' | 'learn' | 'build' | 'break' | 'teach' | 'slides';
  /** Whether the tour was taken or declined. If so, it isn't offered again. */
  readonly tourSeen: boolean;
  /** The IDs of the guide's "Try next" offers that the user has done. */
  readonly tried: readonly string[];
  /** IDs of recent command palette choices, newest first. */
  readonly recentChoices: readonly string[];
}

export interface SettingsState extends Settings {
  change(changes: Partial<Settings>): void;
  /** Changes a setting without storing it. Returns a function that brings back its previous value. */
  override<Name extends keyof Settings>(name: Name, value: Settings[Name]): () => void;
}

/** The subset of `localStorage` that settings use. Its methods may throw. */
export interface KeyValueStorage {
  getItem(key: typeof KEY): string | null;
  setItem(key: typeof KEY, value: string): void;
}

const KEY = 'kubeglass.settings';
/** How many recent choices are kept. */
export const RECENT = 6;

const oneOf = <T extends string>(value: unknown, choices: readonly T[], otherwise: T): T =>
  choices.includes(value as T) ? (value as T) : otherwise;
const flag = (value: unknown, otherwise: boolean): boolean => (typeof value === 'boolean' ? value : otherwise);
const size = (value: unknown): number => (typeof value === 'number' && value >= 120 && value <= 4_000 ? value : 0);

const texts = (value: unknown, most = 20): readonly string[] =>
  Array.isArray(value) ? value.filter((text) => typeof text === 'string' && text.length < 200).slice(0, most) : [];

function sanitised(value: Readonly<Record<string, unknown>>, language: Language): Settings {
  const panel = value['drawerPanel'];
  return {
    theme: oneOf(value['theme'], ['system', 'light', 'dark'], 'system'),
    language: oneOf(value['language'], ['en', 'ko'], language),
    motion: oneOf(value['motion'], ['system', 'reduced'], 'system'),
    inspectorOpen: flag(value['inspectorOpen'], false),
    drawerOpen: flag(value['drawerOpen'], false),
    // On by default for settings that were stored before this option existed, when instruments were always shown.
    instruments: flag(value['instruments'], typeof value['inspectorOpen'] === 'boolean'),
    drawerPanel: typeof panel === 'string' ? panel.slice(0, 40) : 'manifest',
    drawerHeight: size(value['drawerHeight']),
    inspectorHeight: size(value['inspectorHeight']),
    columnWidth: size(value['columnWidth']),
    columnCollapsed: flag(value['columnCollapsed'], false),
    layers: texts(value['layers']),
    hiddenMessages: texts(value['hiddenMessages']),
    railTab: oneOf(value['railTab'], ['', 'learn', 'build', 'break', 'teach', 'slides'], ''),
    tourSeen: flag(value['tourSeen'], false),
    tried: texts(value['tried'], 40),
    recentChoices: texts(value['recentChoices'], RECENT),
  };
}

function stored(storage: KeyValueStorage | undefined): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(storage?.getItem(KEY) ?? '{}');
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
  } catch {
    return {};
  }
}

/**
 * `languages` lists the user's preferred languages, best first. `wishes` overrides settings for this page only, until
 * the user changes them. Corrupt or blocked storage is treated as empty.
 */
export function createSettings(
  storage: KeyValueStorage | undefined,
  languages: readonly string[] = [],
  wishes: Partial<Settings> = {},
) {
  const unstored: { -readonly [Name in keyof Settings]?: Settings[Name] } = { ...wishes };
  const store = createStore<SettingsState>()((set, get) => ({
    ...sanitised(stored(storage), preferredLanguage(languages)),
    ...wishes,
    change: (changes) => set(changes),
    override: (name, value) => {
      const previous = get()[name];
      unstored[name] = value;
      set({ [name]: value });
      return () => {
        unstored[name] = wishes[name];
        set({ [name]: previous });
      };
    },
  }));
  store.subscribe(({ change: _, override: __, ...settings }, before) => {
    const own = Object.entries(settings).filter(([name, value]) => value !== unstored[name as keyof Settings]);
    const changed = own.filter(([name, value]) => value !== before[name as keyof Settings]);
    try {
      // Preserve what another tab or a newer version of Kubeglass stored.
      const next = { ...Object.fromEntries(own), ...stored(storage), ...Object.fromEntries(changed) };
      storage?.setItem(KEY, JSON.stringify(next));
    } catch {
      // If storage is full or blocked, the settings still apply but aren't saved.
    }
  });
  return store;
}
