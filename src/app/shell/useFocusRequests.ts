import { useLayoutEffect } from 'react';
import { store } from '../state/index.ts';
import { bufferTyping, takeLetters } from '../ui/early-letters.ts';
import { requestFocus } from '../ui/pending-focus.ts';

/** Handles the focus for lazily loaded views at the moment they're asked for, not when their code arrives. */
export function useFocusRequests(presenting: boolean): void {
  useLayoutEffect(() => {
    // Presenting hides the controls that had the focus.
    if (presenting) document.getElementById('stage')?.focus();
  }, [presenting]);
  useLayoutEffect(
    () =>
      store().storyPlayer.state.subscribe(({ story }, before) => {
        if (story !== null && story !== before.story) requestFocus();
      }),
    [],
  );
  useLayoutEffect(
    () =>
      store().transcript.subscribe(({ offered, focuses }, before) => {
        if (offered === undefined || offered === before.offered) return;
        requestFocus();
        if (focuses) bufferTyping();
      }),
    [],
  );
  useLayoutEffect(
    () =>
      store().settings.subscribe(({ drawerOpen, drawerPanel }) => {
        // A lesson can close the terminal before its code has loaded, and the keys must work again.
        if (store().transcript.getState().offered === undefined || (drawerOpen && drawerPanel === 'terminal')) return;
        store().transcript.setState({ offered: undefined });
        takeLetters();
      }),
    [],
  );
}
