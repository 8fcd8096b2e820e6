import type { Store } from '../../../../app/state/index.ts';
import { findEntry } from '../course/catalog.ts';

/** Conceals a built-in challenge's cluster, which a link or a reload shows before the player has loaded. */
export function concealEarly({ concealment }: Store, key: string): void {
  const entry = findEntry(key);
  if (entry?.chapter === 'challenges') concealment.set({ seed: entry.seed, fromUs: Infinity });
}
