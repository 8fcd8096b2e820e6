import { createContext, use, type ReactNode } from 'react';

/** What must stay visible while a dialog is open. */
export const AboveDialogsContext = createContext<ReactNode>(null);

/** Every dialog renders this, because only its own content gets the focus and the pointer while it is open. */
export const AboveDialogs = (): ReactNode => use(AboveDialogsContext);
