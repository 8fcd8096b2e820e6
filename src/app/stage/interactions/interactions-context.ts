import { createContext, useContext } from 'react';
import type { TakePart } from './usePartDrag.ts';

/** What the cards need from the stage to react to the user. */
export interface Interactions {
  /** Whether the stage only shows a cluster, so that cards offer no controls. */
  readonly readOnly: boolean;
  readonly takePart: TakePart;
}

export const InteractionsContext = createContext<Interactions>({ readOnly: false, takePart: () => undefined });
export const useInteractions = (): Interactions => useContext(InteractionsContext);
