import { createStore } from 'zustand/vanilla';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { mayChange, namespaceFlag } from '../../state/index.ts';

/**
 * The keys of the selected nodes and pods, in the order of selection. `frame` is the selection rectangle while it is
 * being dragged, in client pixels.
 */
export interface Picked {
  readonly keys: readonly string[];
  readonly frame: { readonly x: number; readonly y: number; readonly width: number; readonly height: number } | null;
}

export const picked = createStore<Picked>()(() => ({ keys: [], frame: null }));

/** Only nodes and pods have bulk actions. */
export const isPickable = (key: string): boolean => /^(nodes|pods)\//.test(key) && mayChange(key);

export function togglePicked(key: string): void {
  const { keys } = picked.getState();
  if (isPickable(key))
    picked.setState({ keys: keys.includes(key) ? keys.filter((other) => other !== key) : [...keys, key] });
}

export const letGo = (): void => picked.setState({ keys: [], frame: null });

/** The `kubectl delete` commands for several pods, one per namespace. */
export function deletionLines(keys: readonly string[]): string[] {
  const names = new Map<string, string[]>();
  for (const { resource, namespace, name } of keys.map(splitObjectKey))
    if (resource === 'pods') names.set(namespace, [...(names.get(namespace) ?? []), name]);
  return [...names].map(
    ([namespace, pods]) => `kubectl delete pod ${pods.join(' ')}${namespaceFlag(namespace)} --wait=false`,
  );
}
