import type { ViewName } from '../../../protocol/teaching/views.ts';
import { refersTo } from './highlight.ts';
import type { World } from '../../../world/world.ts';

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

/** A view as the fields of a link, an embed or a slide. The default view has none. */
export const viewFields = ({ name, subject }: StageViewState): { view?: ViewName; subject?: string } =>
  name === 'cluster' ? {} : { view: name, ...(subject ? { subject } : {}) };

/** Whether a key names a Secret in which Helm stores a revision. */
export const isHelmRevision = (key: string): boolean => key.includes('/sh.helm.release.v1.');

/** The closer look that draws a claim, a volume, a ConfigMap or a Secret. Undefined for any other key. */
export function dataViewOf(key: string): 'storage' | 'config' | 'helm' | undefined {
  if (isHelmRevision(key)) return 'helm';
  if (/^persistentvolume(claim)?s\//.test(key)) return 'storage';
  return /^(configmaps|secrets)\//.test(key) ? 'config' : undefined;
}

/** Whether a ConfigMap's or Secret's key names one of the user's, rather than one of the cluster or its add-ons. */
export const isOwnConfig = (key: string): boolean =>
  !/^\w+\/(kube-[\w-]+|ingress-nginx|nginx-gateway)\/|\/kube-root-ca\.crt$/.test(key);

/** The object keys and actor IDs that these names refer to now, in the names' order. */
export function keysNamed({ tables }: World, names: readonly string[]): string[] {
  const keysOf = (name: string): string[] =>
    tables.objects.has(name) || tables.actors.has(name)
      ? [name]
      : [...tables.objects.keys(), ...tables.actors.keys()].filter((key) => refersTo(name, key)).sort();
  return [...new Set(names.flatMap(keysOf))];
}
