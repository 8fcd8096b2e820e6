import { createContext } from 'react';

/** Whether `kubectl edit` opens with vi keys if no variable names an editor, as it does in a real exam. */
export const ViByDefault = createContext(false);
