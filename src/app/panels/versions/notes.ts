import { loadTexts, translate, type Translate } from '../../i18n/index.ts';
import { currentKubernetesVersion, store } from '../../state/index.ts';
import { newerFeatures } from '../../../protocol/validation/newer-features.ts';

/** Longer manifests would block the page while they are parsed. */
const MAX_LENGTH = 300_000;
const INGRESS_NGINX = /image"?: *["']?\S*ingress-nginx\/controller/;

/** Sentences about what a manifest uses that is newer than the cluster's Kubernetes, or retired. */
export function versionNotes(manifests: readonly string[], t: Translate<'versions'>): string[] {
  const manifest = manifests.filter(({ length }) => length <= MAX_LENGTH).join('\n---\n');
  const version = currentKubernetesVersion(store());
  const newer = newerFeatures(manifest, version).map((feature) => t('needs', { ...feature }));
  return [
    ...newer,
    ...(newer.length > 0 ? [t('simulated', { version: `v${version}`, count: newer.length })] : []),
    ...(INGRESS_NGINX.test(manifest) ? [t('ingressNginx')] : []),
  ];
}

/** Shows a manifest's notes, if it has any, in a notice that stays until it is closed. */
export async function notifyVersionNotes(manifest: string): Promise<void> {
  await loadTexts();
  const message = versionNotes([manifest], translate('versions')).join(' ');
  if (message === '') return;
  // The text of `refused` is just the message.
  store().notices.getState().tell({ tone: 'info', key: 'refused', params: { message }, stays: true });
}
