import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { SavedNotes } from './saved-notes.ts';

/** The presenter's own notes, saved in this browser. */
export function OwnNotes() {
  const { t } = useTexts('presenter');
  const [notes] = useState(() => new SavedNotes());
  const { text, hasFailed } = useStore(notes.state);
  useEffect(() => {
    const follow = (event: StorageEvent): void => notes.follow(event);
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [notes]);
  return (
    <section className="notes__part notes__own">
      <h2>{t('own')}</h2>
      <textarea
        aria-label={t('own')}
        placeholder={t('ownHint')}
        value={text}
        onChange={(event) => notes.edit(event.target.value)}
      />
      {hasFailed && <p role="alert">{t('ownNotSaved')}</p>}
    </section>
  );
}
