import { shop } from '../../protocol/index.ts';
import { noteVisit } from './cluster-visit.ts';
import type { Store } from './store.ts';

export const randomSeed = (): string => String(Math.floor(Math.random() * 1e9));

/** Opens a new demo shop in the Cluster view, where its opening asks the user to drag a node. */
export function startShop(store: Store): void {
  const session = { ...shop, seed: randomSeed() };
  store.navigate({ view: 'cluster' });
  noteVisit(store, session);
  store.start(session);
}
