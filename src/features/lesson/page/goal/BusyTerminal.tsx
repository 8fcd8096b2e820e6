import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { isTerminalBusy, store } from '../../../../app/state/index.ts';

/** A command that never ends would leave the task's Run buttons without any effect. */
export function BusyTerminal() {
  const { t } = useTexts('goal');
  const isEditing = useStore(
    store().transcript,
    ({ records, active }) =>
      records.findLast(({ terminal, kind }) => terminal === active && /^(editor|prompt)/.test(kind))?.kind === 'editor',
  );
  if (!useStore(store().transcript, isTerminalBusy)) return null;
  // Ctrl+C would discard the edit.
  if (isEditing)
    return (
      <p className="card--well tone--accent guide__feedback" role="status">
        {t('busy.editing')}
      </p>
    );
  return (
    <p className="card--well tone--accent guide__feedback" role="status">
      {t('busy.text')}{' '}
      <button type="button" className="link" onClick={() => store().type('\u0003')}>
        {t('busy.stop')}
      </button>
    </p>
  );
}
