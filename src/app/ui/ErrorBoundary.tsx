import type { ReactNode } from 'react';
import { ErrorBoundary as Boundary, getErrorMessage } from 'react-error-boundary';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useTexts } from '../i18n/index.ts';
import { Button } from './Button.tsx';

interface ErrorBoundaryProps {
  /** The part of the page that the message names. */
  readonly part: 'page' | 'stage' | 'guide' | 'panel';
  /** A change of this value clears the error, because the part then shows something else. */
  readonly resetKey?: unknown;
  /** Runs before the part is rendered again. */
  readonly onRetry?: () => void;
  /** More ways to continue, after "Try again". */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

/** Counts the presses of "Try again". One error can break several parts, so each press retries them all. */
const retries = createStore<number>()(() => 0);

/** Keeps an error in one part of the page, such as a failed download, from removing the rest. */
export function ErrorBoundary({ part, resetKey, onRetry, actions, children }: ErrorBoundaryProps) {
  const { t } = useTexts('shell');
  const retry = useStore(retries);
  return (
    <Boundary
      resetKeys={[resetKey, retry]}
      onReset={onRetry}
      fallbackRender={({ error }) => (
        <div className="failed-part" role="alert">
          <strong>{t(`failedPart.${part}`)}</strong>
          <p>{t('failedPart.advice')}</p>
          <div className="failed-part__actions">
            <Button look="primary" onClick={() => retries.setState(retry + 1, true)}>
              {t('failedPart.retry')}
            </Button>
            {actions}
            <Button onClick={() => location.reload()}>{t('reload')}</Button>
          </div>
          <code>{getErrorMessage(error)}</code>
        </div>
      )}
    >
      {children}
    </Boundary>
  );
}
