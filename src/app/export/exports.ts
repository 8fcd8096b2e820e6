/**
 * The way that work leaves the page. Each function first checks it for Secrets and imported values, and asks the user
 * if it finds any. A link that is shown instead of copied uses `CheckedLink`, and a session's link `useShareLink`.
 */
import { translate } from '../i18n/index.ts';
import { copyText } from '../ui/copy-text.ts';
import { lazyModule } from '../ui/lazy.tsx';
import { saveFile } from '../ui/save-file.ts';

const confirmation = lazyModule(() => import('./confirm-export.tsx').then((module) => module.confirmExport));

async function isAllowed(form: 'file' | 'link', texts: readonly string[]): Promise<boolean> {
  const confirmExport = await confirmation.load().catch(() => undefined);
  // Unsaved work must be downloadable without a network.
  return confirmExport ? confirmExport(form, texts) : confirm(translate('notices')('export-unchecked'));
}

/** Downloads a file. `texts` is what it contains, if that isn't `content`. Resolves to false if the user cancels. */
export function exportFile(name: string, content: string, texts?: readonly string[]): Promise<boolean>;
export function exportFile(name: string, content: Blob, texts: readonly string[]): Promise<boolean>;
export async function exportFile(
  name: string,
  content: string | Blob,
  texts = [content as string] as readonly string[],
) {
  if (!(await isAllowed('file', texts))) return false;
  saveFile(name, content);
  return true;
}

/** Copies a link that encodes `texts`. Resolves to false if it wasn't copied. */
export const exportLink = async (link: string, texts: readonly string[]): Promise<boolean> =>
  (await isAllowed('link', texts)) && copyText(link);
