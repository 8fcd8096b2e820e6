import { addTexts } from '../i18n/index.ts';
import type { DialogName } from '../state/index.ts';
import type { Loadable } from '../ui/lazy.tsx';
import type { Dialog, Feature, GuideSource, Menus } from './feature.ts';

let features: readonly Feature[] = [];

/** Gives the page its features. Call it before loading any text. Features have hooks, so they can't change later. */
export function registerFeatures(all: readonly Feature[]): void {
  features = all;
  for (const texts of contributions('texts')) addTexts(texts);
}

/** What the features contribute to one field of their descriptors, in the order of the registry. */
export const contributions = <Key extends keyof Feature>(key: Key): NonNullable<Feature[Key]>[] =>
  features.map((feature) => feature[key]).filter((value) => value !== undefined);

/** For the `needs` of a view that lists these contributions. It then reads them with `current()`. */
export const contributedCode = (key: 'palette' | 'describeSession' | 'course'): Loadable => ({
  load: () => Promise.all(contributions(key).map((module) => module.load())),
});

export const findDialog = (name: DialogName | null): Dialog | undefined =>
  name === null ? undefined : contributions('dialogs').find((dialogs) => name in dialogs)?.[name];

type Menu<Name extends keyof Menus> = NonNullable<Menus[Name]>;

/** The features' actions for a menu. Pass them to `arrange`. */
export function menuActions<Name extends keyof Menus>(name: Name, ...args: Parameters<Menu<Name>>) {
  type Action = Exclude<ReturnType<Menu<Name>>[number], false>;
  return contributions('menus')
    .flatMap((menus) => (menus[name] as ((...all: typeof args) => (Action | false)[]) | undefined)?.(...args) ?? [])
    .filter((action): action is Action => action !== false);
}

/** The guide's sources that are open, starting with the one that is shown. */
export const useOpenSources = (): GuideSource[] =>
  contributions('guide')
    .filter((source) => source.useIsOpen())
    .sort((a, b) => Number(b.isOnTop ?? false) - Number(a.isOnTop ?? false));

export const useFeatureStartup = (): void => contributions('useStartup').forEach((hook) => hook());
