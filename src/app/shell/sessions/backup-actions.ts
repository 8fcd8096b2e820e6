import { exportFile } from '../../export/exports.ts';
import { translate } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { createBackup, readBackup, restoreBackup } from './backup-file.ts';

/** What to tell the user after a restore. */
export interface RestoreReport {
  readonly message: string;
  readonly isProblem: boolean;
  /** Editors and lists that are already open show the restored work only after a reload. */
  readonly needsReload: boolean;
}

/** Rejects, after downloading what there is, if saved sessions couldn't be read. */
export async function downloadBackup(): Promise<void> {
  const { session } = store();
  await session.saveNow();
  const backup = await createBackup(session.saved);
  const name = `kubeglass-backup-${new Date().toLocaleDateString('sv')}.json`;
  await exportFile(name, JSON.stringify(backup), [JSON.stringify(backup.sessions), ...Object.values(backup.items)]);
  if (session.saved.readError) throw new Error(translate('backup')('incomplete'));
}

export async function restoreFile(file: string, text: string): Promise<RestoreReport> {
  const t = translate('backup');
  const backup = text.trim() === '' ? 'empty' : readBackup(text);
  if (typeof backup === 'string') return { message: t(backup, { file }), isProblem: true, needsReload: false };
  const { restored, differs, failed } = await restoreBackup(backup, store().session.saved);
  const sentences = [
    restored > 0 && t('restored', { count: restored }),
    differs > 0 && t('differs', { count: differs }),
    failed > 0 && t('failed', { count: failed }),
  ];
  const message = sentences.filter(Boolean).join(' ') || t('nothingNew');
  return { message, isProblem: failed > 0, needsReload: restored > 0 };
}

export const saveAndReload = (): void =>
  void store()
    .session.saveNow()
    .then(() => location.reload());

/** Restores a backup that was opened or dropped like any other file, and reports the result in a notice. */
export async function openBackup(file: string, text: string): Promise<void> {
  const { message, isProblem, needsReload } = await restoreFile(file, text);
  const reloads = needsReload ? saveAndReload : undefined;
  store().tell({ tone: isProblem ? 'error' : 'info', key: 'refused', params: { message }, stays: true, reloads });
}
