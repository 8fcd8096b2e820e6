import { shop, type SessionFile } from '../../../protocol/index.ts';
import { noteVisit } from '../navigation/cluster-visit.ts';
import type { Store } from '../store.ts';

export const randomSeed = (): string => String(Math.floor(Math.random() * 1e9));

/** Opens a new demo shop or live preset in the Cluster view, which its invitation refers to. */
export function startShop(store: Store, which: SessionFile = shop): void {
  const session = { ...which, seed: randomSeed() };
  store.navigate({ view: 'cluster' });
  noteVisit(store, session);
  store.start(session);
}
