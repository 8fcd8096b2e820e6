import { useMemo } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { versionNotes } from './notes.ts';
import './version-notes.css';

/** Explains why part of a manifest doesn't work in this version. It is shown apart from kubectl's own output. */
export function VersionNotes({ manifests }: { readonly manifests: readonly string[] }) {
  const { t } = useTexts('versions');
  const notes = useMemo(() => versionNotes(manifests, t), [manifests, t]);
  if (notes.length === 0) return null;
  return (
    <div
      className="card--well tone--accent version-notes"
      role="note"
      aria-label={t('label')}
      aria-live="polite"
      tabIndex={0}
    >
      {notes.join(' ')}
    </div>
  );
}
