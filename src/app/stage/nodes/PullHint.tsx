import { createContext, useContext, type MouseEvent } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useTexts } from '../../i18n/index.ts';
import { fault } from '../../kit/gestures/actions.ts';

const noHint = createStore<string>()(() => '');

/** The name of the node that invites the user to drag it away, or `''`. */
export const PullHintContext = createContext<StoreApi<string>>(noHint);
export const usePullHint = (): StoreApi<string> => useContext(PullHintContext);

/** A drag handle on the node. Clicking it powers the node off too. Without a pointer, the guide's button does that. */
export function PullHint({ node }: { readonly node: string }) {
  const { t } = useTexts('stage');
  const powerOff = (event: MouseEvent): void => {
    event.stopPropagation();
    fault('power-off', node);
  };
  return (
    <button type="button" className="pull-hint nopan" tabIndex={-1} aria-hidden="true" onClick={powerOff}>
      {t('pull')}&nbsp;↓
    </button>
  );
}
