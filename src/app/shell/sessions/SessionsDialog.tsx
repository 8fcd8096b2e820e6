import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import type { SavedSession } from '../../state/session/index.ts';
import { canSaveWork } from '../../state/storage/stored-work.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { useSavedList } from '../../kit/useSavedList.tsx';
import { closePane } from '../column/panes.ts';
import { BackupSection } from './BackupSection.tsx';
import { ImportFile } from './ImportFile.tsx';
import { OtherVersions } from './OtherVersions.tsx';
import { SessionRow } from './SessionRow.tsx';
import './sessions.css';

const listSessions = (): Promise<readonly SavedSession[]> => store().session.saved.list();

/** Lists the sessions saved in this browser and lets the user import one from a file. */
export function SessionsDialog({ onClose }: { readonly onClose: () => void }) {
  const [{ t }, { t: tShell }] = [useTexts('sessions'), useTexts('shell')];
  const { saved, keeper } = store().session;
  const isSaving = !keeper.hasFailed && canSaveWork();
  const { list, status, refresh } = useSavedList(listSessions);
  // A session without work is deleted once no tab needs it, so there is nothing to come back to.
  const listed = list.filter(({ id, disposable }) => !disposable || id === saved.present);
  // A panel may cover the cluster that opens.
  const leave = (): void => (closePane('rail'), onClose());
  const open = async (id: string): Promise<void> => {
    const { session, activity } = store();
    await session.startSaved(id);
    // A lesson would take an earlier cluster with its seed for a rewind, and overwrite the learner's place.
    if (session.next?.session.seed === session.file.seed && activity.current.kind === 'lesson') activity.endLesson();
    leave();
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('title')}
      text={t(isSaving ? 'text' : 'notSaved')}
      className="sessions"
      closeLabel={tShell('close')}
    >
      {status ?? (listed.length === 0 && <p>{t('none')}</p>)}
      <ul className="sessions__list">
        {listed.map((session) => (
          <SessionRow
            key={session.id}
            session={session}
            present={session.id === saved.present}
            onChanged={refresh}
            onOpen={() => void open(session.id)}
          />
        ))}
      </ul>
      <ImportFile onOpened={onClose} />
      <BackupSection onRestored={refresh} />
      <OtherVersions />
    </Dialog>
  );
}
