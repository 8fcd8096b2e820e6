import { useTexts } from '../i18n/index.ts';
import { store } from '../state/index.ts';

/** The type to assume for a file whose content is ambiguous. */
export type Usual = 'cluster' | 'objects';

/**
 * Returns a function that starts a session or scenario file, or applies or imports a manifest, and resolves to an error message on
 * failure. An unrecognized file is treated as `usual`, so that the matching parser reports the error.
 */
export function useOpenFile(): (name: string, text: string, usual: Usual) => Promise<string | undefined> {
  const { t } = useTexts('sessions');
  const { t: tNotices } = useTexts('notices');
  return async (file, text, usual) => {
    if (/^\s*\{\s*"kubeglass":\s*"hand-in"/.test(text))
      return void (await (await import('../../features/homework/page/open.ts')).gradeText(file, text));
    const { openManifest, isLargeManifest } = await import('../../features/import/page/apply.ts');
    if (isLargeManifest(text)) return void (await openManifest(file, text));
    const { contentOf, readScenarioText } = await import('../../protocol/scenario-text.ts');
    const content = contentOf(text);
    if (content === 'nothing') return t('empty', { file });
    if (content === 'objects' || (content === 'unknown' && usual === 'objects'))
      return void (await openManifest(file, text));
    const seed = String(Math.floor(Math.random() * 1e9));
    const { session, refusal, broken = '', unknown } = readScenarioText(text, { seed });
    if (refusal) {
      const problem = tNotices(`problem.${refusal.code}`, { limit: refusal.limit ?? '' });
      return t('refused', { file, field: refusal.field, problem });
    }
    if (!session) return t('broken', { file, message: broken });
    store().start(session);
    if (unknown) store().showSessionNotice({ about: 'unknown-fields', fields: unknown.map(({ field }) => field) });
    return undefined;
  };
}
