import { createContext, useContext } from 'react';
import { store } from '../page.ts';
import type { Store } from '../store.ts';

/** The store that a stage reads. Two stages that compare branches each have their own. Defaults to the page's store. */
export const AppStoreContext = createContext<Store | null>(null);

/** The store of the enclosing stage. */
export const useAppStore = (): Store => useContext(AppStoreContext) ?? store();
