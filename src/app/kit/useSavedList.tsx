import { useCallback, useEffect, useRef, useState, type ReactNode } from 'react';
import { useTexts } from '../i18n/index.ts';
import { store } from '../state/index.ts';
import { Button } from '../ui/Button.tsx';

interface SavedList<T> {
  readonly list: readonly T[];
  /** Says that the list is loading, or that it couldn't be read in full. Undefined once it's complete. */
  readonly status: ReactNode | undefined;
  readonly refresh: () => void;
}

/** Reads a list from the saved sessions, after saving the open one. `read` must not change. */
export function useSavedList<T>(read: () => Promise<readonly T[]>): SavedList<T> {
  const [{ t }, { t: tNotices }] = [useTexts('sessions'), useTexts('notices')];
  const [state, setState] = useState<{ readonly list: readonly T[]; readonly error?: Error | undefined }>();
  const isOpen = useRef(false);
  const refresh = useCallback(() => {
    const { session } = store();
    const show = (list: readonly T[], error = session.saved.readError): void => {
      if (!isOpen.current) return;
      setState({ list, error });
      if (!error) store().forget(({ key }) => key === 'unread');
    };
    void session
      .saveNow()
      .then(read)
      .then(show, (error: Error) => show([], error));
  }, [read]);
  useEffect(() => {
    isOpen.current = true;
    refresh();
    return () => void (isOpen.current = false);
  }, [refresh]);
  const problem = state?.error && (
    <p role="alert">
      {t('unreadable', { message: state.error.message })}{' '}
      <Button onClick={() => (setState(undefined), refresh())}>{tNotices('tryAgain')}</Button>
    </p>
  );
  return { list: state?.list ?? [], status: state ? problem : <p role="status">{t('loading')}</p>, refresh };
}
