import { createStore } from 'zustand/vanilla';
import type { ViewName } from '../../protocol/views.ts';
import { refersTo } from './highlight.ts';
import type { World } from './world.ts';

export interface StageViewState {
  readonly name: ViewName;
  /**
   * What the view is about: an object key, an actor ID, or a name as in a step's `show`, such as `pod/web-*`. Without
   * one, the view follows the guide's step or picks its own.
   */
  readonly subject?: string | undefined;
}

/** The default view. Stories, traces and the drag gesture are drawn only there. */
export const CLUSTER_VIEW: StageViewState = { name: 'cluster', subject: undefined };

export const createStageView = () => createStore<StageViewState>()(() => CLUSTER_VIEW);

/** A view as the fields of a link, an embed or a slide. The default view has none. */
export const viewFields = ({ name, subject }: StageViewState): { view?: ViewName; subject?: string } =>
  name === 'cluster' ? {} : { view: name, ...(subject ? { subject } : {}) };

/** The object keys and actor IDs that these names refer to now, in the names' order. */
export function keysNamed({ tables }: World, names: readonly string[]): string[] {
  const keysOf = (name: string): string[] =>
    tables.objects.has(name) || tables.actors.has(name)
      ? [name]
      : [...tables.objects.keys(), ...tables.actors.keys()].filter((key) => refersTo(name, key)).sort();
  return [...new Set(names.flatMap(keysOf))];
}
