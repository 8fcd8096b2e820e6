import { useEffect, useState } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { isStoragePersistent } from '../../state/session/persistence.ts';
import { Button } from '../../ui/Button.tsx';
import { FileButton } from '../../ui/FileButton.tsx';
import { downloadBackup, restoreFile, saveAndReload, type RestoreReport } from './backup-actions.ts';
import { claimFiles } from '../../panels/files/claim-files.ts';
import { fileText, notTextMessage } from '../../panels/files/file-text.ts';

/** Says how long the browser keeps the user's work, and downloads or restores a backup of all of it. */
export function BackupSection({ onRestored }: { readonly onRestored: () => void }) {
  const { t } = useTexts('backup');
  const [isPersistent, setPersistent] = useState(false);
  const [report, setReport] = useState<RestoreReport>();
  useEffect(() => void isStoragePersistent().then(setPersistent), []);
  const run = (action: () => Promise<void>): void => {
    setReport(undefined);
    action().catch((error: Error) =>
      setReport({ message: t('error', { message: error.message }), isProblem: true, needsReload: false }),
    );
  };
  const restore = async (files: readonly File[]): Promise<void> => {
    if (await claimFiles(files)) return;
    for (const file of files) {
      const { text, problem } = await fileText(file);
      if (problem) setReport({ message: notTextMessage(problem, file.name), isProblem: true, needsReload: false });
      else setReport(await restoreFile(file.name, text));
    }
    onRestored();
  };
  return (
    <section className="sessions__backup" aria-label={t('title')}>
      <h3>{t('title')}</h3>
      <p>
        {t(isPersistent ? 'persistent' : 'evictable')} {t('contents')}
      </p>
      <div className="dialog__buttons">
        <Button onClick={() => run(downloadBackup)}>{t('download')}</Button>
        <FileButton label={t('restore')} accept=".json" onFiles={(files) => run(() => restore(files))} />
        {report?.needsReload && <Button onClick={saveAndReload}>{t('reload')}</Button>}
      </div>
      {report && (
        <p className={report.isProblem ? 'sessions__problem' : undefined} role={report.isProblem ? 'alert' : 'status'}>
          {report.message}
        </p>
      )}
    </section>
  );
}
