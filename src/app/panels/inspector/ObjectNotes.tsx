import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import './object-notes.css';

/** Lists the parts of an object that the simulation ignores, in the words that the terminal uses. */
export function ObjectNotes({ objectKey }: { readonly objectKey: string }) {
  const { t } = useTexts('versions');
  const notes = useNotes(objectKey);
  if (notes.length === 0) return null;
  return (
    <section className="card--well tone--accent object-notes" role="note" aria-label={t('notSimulated')}>
      <b>{t('notSimulated')}</b>
      <ul lang="en">
        {notes.map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </section>
  );
}

/** Asks again when the object's spec or annotations change, but not for every change of its status. */
function useNotes(objectKey: string): readonly string[] {
  const [answer, setAnswer] = useState<{ readonly objectKey: string; readonly notes: readonly string[] }>();
  const version = useStore(store().world.cell('objects', objectKey), (record) => {
    const { uid, generation, resourceVersion, annotations } = record?.object.metadata ?? {};
    return record && JSON.stringify([uid, generation ?? resourceVersion, annotations]);
  });
  useEffect(() => {
    if (version === undefined) return undefined;
    let isCurrent = true;
    store()
      .session.ask({ about: 'notes', object: objectKey })
      .then(({ notes }) => isCurrent && setAnswer({ objectKey, notes }))
      .catch(() => isCurrent && setAnswer(undefined));
    return () => void (isCurrent = false);
  }, [objectKey, version]);
  return version !== undefined && answer?.objectKey === objectKey ? answer.notes : [];
}
