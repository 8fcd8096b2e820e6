import { useState, type ReactNode } from 'react';
import { useTexts } from '../i18n/index.ts';
import { store, useConcealed } from '../state/index.ts';
import { Button, copyText } from '../ui/index.ts';
import { countApplied, countErrors, missingNamespaces, unreachableIn } from './kubectl-errors.ts';
import './error-summary.css';

/** Laying out more text than this would freeze the page. The Copy button gives all of it. */
const MAX_DETAIL_CHARACTERS = 50_000;

/**
 * Sums up kubectl's output when the API server or etcd was unreachable, or when several objects were refused. Otherwise
 * undefined. `remedy` says how to end the outage, if the caller knows.
 */
export function useErrorSummary(stderr: string, stdout: string, remedy?: string): string | undefined {
  const { t } = useTexts('notices');
  // In a challenge, reading the error is the task.
  const cause = useConcealed() ? undefined : unreachableIn(stderr);
  const outage = cause && `${t(`errors.unreachable.${cause}`)} ${remedy ?? t('errors.remedy.unknown')}`;
  const errors = countErrors(stderr);
  const total = errors.reduce((sum, [, count]) => sum + count, 0);
  if (total < 2 && outage === undefined) return undefined;
  const reasons = errors
    .map(([reason, count]) => t(`errors.reasons.${reason}`) + (errors.length > 1 ? ` (${count})` : ''))
    .join(', ');
  const summary = outage ?? t('errors.summary', { total, reasons });
  const count = countApplied(stdout);
  return count > 0 ? `${summary} ${t('errors.applied', { count })}` : summary;
}

interface ErrorDetailsProps {
  readonly text: string;
  readonly onToggle?: (isOpen: boolean) => void;
  /** Shown below the text. */
  readonly children?: ReactNode;
}

/** The full text of a message, collapsed until the user opens it. */
export function ErrorDetails({ text, onToggle, children }: ErrorDetailsProps) {
  const { t } = useTexts('notices');
  const [copied, setCopied] = useState(false);
  return (
    <details className="error-details" onToggle={(event) => onToggle?.(event.currentTarget.open)}>
      <summary>{t('errors.details')}</summary>
      <Button onClick={() => void copyText(text).then(setCopied)}>{t(copied ? 'copied' : 'errors.copy')}</Button>
      <pre>{text.length > MAX_DETAIL_CHARACTERS ? `${text.slice(0, MAX_DETAIL_CHARACTERS)}…` : text}</pre>
      {children}
    </details>
  );
}

const exists = (namespace: string): boolean => store().world.object(`namespaces/${namespace}`) !== undefined;

/** Returns false if a namespace couldn't be created. A notice has then said why. */
async function createNamespaces(names: readonly string[]): Promise<boolean> {
  for (const name of names) {
    const line = `kubectl create namespace ${name}`;
    if (!exists(name) && (await store().actAndNotify({ type: 'kubectl', line }, line))?.exitCode !== 0) return false;
  }
  return true;
}

interface NamespaceOfferProps {
  readonly stderr: string;
  readonly stdout: string;
  /** Applies the manifest again. Called once the namespaces exist. */
  readonly onRetry: () => void;
}

/** A button that creates the namespaces that `kubectl apply` didn't find. Renders nothing if there are none. */
export function NamespaceOffer({ stderr, stdout, onRetry }: NamespaceOfferProps) {
  const { t } = useTexts('notices');
  const [busy, setBusy] = useState(false);
  const missing = missingNamespaces(stderr);
  if (missing.length === 0) return null;
  // A manifest may define a namespace after the objects in it.
  const names = missing.filter((name) => !stdout.includes(`namespace/${name} created`));
  const retry = async (): Promise<void> => {
    setBusy(true);
    const created = await createNamespaces(names);
    setBusy(false);
    if (created) onRetry();
  };
  return (
    <Button className="namespace-offer" look="primary" disabled={busy} onClick={() => void retry()}>
      {names.length === 0 && t('errors.retry')}
      {names.length === 1 && t('errors.createOne', { name: names[0]! })}
      {names.length > 1 && t('errors.createMany', { count: names.length })}
    </Button>
  );
}
