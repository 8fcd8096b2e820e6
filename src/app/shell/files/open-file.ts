import { store } from '../../state/index.ts';
import { translate } from '../../i18n/index.ts';
import { contentOf, readScenarioText } from '../../../protocol/scenarios/scenario-text.ts';
import { applyManifest } from './apply-manifest.ts';
import { contributions } from '../../feature-api/index.ts';
import { lazyAction } from '../../ui/lazy.tsx';

const openBackup = lazyAction(() => import('../sessions/backup-actions.ts').then((module) => module.openBackup));

/** The type to assume for a file whose content is ambiguous. */
type Usual = 'cluster' | 'objects';

/**
 * Starts a session or scenario file, opens a manifest, restores a backup, or passes the file to a feature. Resolves to
 * an error message on failure. An unrecognized file is treated as `usual`, so that the matching parser reports it.
 */
export async function openFile(file: string, text: string, usual: Usual): Promise<string | undefined> {
  const [t, tNotices] = [translate('sessions'), translate('notices')];
  if (/^\s*\{\s*"kubeglass":\s*"backup"/.test(text)) return void (await openBackup(file, text));
  const handlers = contributions('files');
  for (const { openText } of handlers) if (openText && (await openText(file, text)) !== false) return undefined;
  // A feature's file, such as a hand-in, in a build that doesn't have the feature.
  if (/^\s*\{\s*"kubeglass":\s*"/.test(text)) return t('unsupported', { file });
  const openManifest = handlers.find((one) => one.openManifest)?.openManifest ?? applyManifest;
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
}
