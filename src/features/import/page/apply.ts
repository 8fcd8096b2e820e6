import { store } from '../../../app/state/index.ts';
import { openImport } from './open.ts';
import { imagesIn, isOwnApp, MAX_APPLIED_LENGTH, needsImport } from './own-app.ts';
import { applyManifest } from '../../../app/shell/files/apply-manifest.ts';
import { isGuided } from '../../../app/shell/files/drop-target.ts';

/** Applies a file to the current cluster. If it fails or runs images, its notice offers to import it instead. */
export async function applyFile(name: string, text: string): Promise<void> {
  const { code, isApplied } = await applyManifest(name, text);
  if (!isGuided() && (!isApplied || imagesIn(text).length > 0)) {
    const action = { label: 'import', run: () => openImport([new File([text], name)]) } as const;
    store().notices.setState(({ notices }) => ({
      notices: notices.map((notice) => (notice.code === code ? { ...notice, action } : notice)),
    }));
  }
}

/** Recognizes a long manifest without parsing it, which would block the page. In a session, manifests are strings. */
const isLargeManifest = (text: string): boolean =>
  text.length > MAX_APPLIED_LENGTH && /^(apiVersion:|\s*\{\s*"(apiVersion|kind)":)/m.test(text.slice(0, 2_000));

/** Opens a dump or someone's own app in the import dialog, and applies any other manifest. */
export async function openManifest(name: string, text: string): Promise<void> {
  if (needsImport(text) || (!isGuided() && isOwnApp(text))) openImport([new File([text], name)]);
  else await applyFile(name, text);
}

/** Resolves to false, and does nothing, unless the text is a long manifest. */
export async function openLargeManifest(name: string, text: string): Promise<boolean> {
  if (!isLargeManifest(text)) return false;
  await openManifest(name, text);
  return true;
}
