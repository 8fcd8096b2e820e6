import { onTestFinished } from 'vitest';
import { openShop, statusOf } from '../../../../tests/harness/status.ts';
import '../../../session/preload.ts';
import { filesOf } from '../logic/check/file-mistakes.ts';
import { runImport } from '../logic/index.ts';
import type { ImportOptions, ImportResult } from '../logic/types.ts';
import { importedFiles } from '../../../app/guide/status/diagnosis/page-cluster.ts';

export const checked = (text: string, options: ImportOptions = {}) =>
  runImport([{ path: 'app.yaml', text }], { runsApp: true, ...options }) as ImportResult;

/** Checks a manifest, and then opens the same run in a page to ask the guide. */
export async function bothDiagnoses(text: string, options?: ImportOptions) {
  const { session, summary, mistakes = [] } = checked(text, options);
  const [tab, { read }] = [await openShop(session), importedFiles];
  importedFiles.read = () => filesOf(summary);
  onTestFinished(() => {
    importedFiles.read = read;
    tab.close();
  });
  await tab.until(() => tab.store.playback.getState().nowUs >= session.playheadUs);
  return { findings: mistakes, guide: await statusOf(tab.store), tab };
}
