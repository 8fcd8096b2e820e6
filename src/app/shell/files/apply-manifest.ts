import { notifyVersionNotes } from '../../panels/versions/notes.ts';
import { store } from '../../state/index.ts';

/** Applies a file to the current cluster. `code` identifies the notice that reports the result. */
export async function applyManifest(name: string, text: string): Promise<{ code: string; isApplied: boolean }> {
  const code = `cat ${name} | kubectl apply -f -`;
  const result = await store().actAndNotify({ type: 'apply', manifest: text }, code);
  await notifyVersionNotes(text);
  return { code, isApplied: result?.exitCode === 0 };
}
