import { Database, FileCog, Package, Tags, Webhook } from 'lucide-react';
import { useStore } from 'zustand';
import { usesKubeadm } from '../../protocol/index.ts';
import { useTexts } from '../i18n/index.ts';
import { isOwnConfig, useAppStore, type World } from '../state/index.ts';
import { Button } from '../ui/index.ts';
import { isHelmRevision } from '../state/navigation/stage-view.ts';

const ICONS = { storage: Database, config: FileCog, versions: Tags, helm: Package, webhook: Webhook };

/** Whether the kubelets and API servers run more than one version. */
function hasVersionSkew(world: World): boolean {
  const machines = ['control-plane', 'worker'].flatMap((role) => world.machinesByRole.keys(role));
  const actors = machines
    .flatMap((name) => [`${name}/kubelet`, `${name}/kube-apiserver`])
    .map((id) => world.get('actors', id));
  return new Set(actors.flatMap((actor) => (actor?.starts && actor.version) || [])).size > 1;
}

/** The buttons that open the closer looks at what the Cluster view doesn't draw. Each appears if it has something to show. */
export function DataButtons() {
  const { t } = useTexts('views');
  const { world, navigate, playback } = useAppStore();
  const hasClaim = useStore(world.byResource.cell('persistentvolumeclaims'), (keys) => keys.length > 0);
  const hasVolume = useStore(world.byResource.cell('persistentvolumes'), (keys) => keys.length > 0);
  const hasConfigMap = useStore(world.byResource.cell('configmaps'), (keys) => keys.some(isOwnConfig));
  const hasSecret = useStore(world.byResource.cell('secrets'), (keys) =>
    keys.some((key) => isOwnConfig(key) && !isHelmRevision(key)),
  );
  const helm = useStore(world.byResource.cell('secrets'), (keys) => keys.some(isHelmRevision));
  const mutates = useStore(world.byResource.cell('mutatingwebhookconfigurations'), (keys) => keys.length > 0);
  const validates = useStore(world.byResource.cell('validatingwebhookconfigurations'), (keys) => keys.length > 0);
  const versions = useStore(playback, ({ topology }) => usesKubeadm(topology) && hasVersionSkew(world));
  const isUseful = {
    versions,
    helm,
    webhook: mutates || validates,
    storage: hasClaim || hasVolume,
    config: hasConfigMap || hasSecret,
  };
  const buttons = (['storage', 'config', 'versions', 'helm', 'webhook'] as const)
    .filter((name) => isUseful[name])
    .map((name) => {
      const [Icon, label] = [ICONS[name], t('open', { figure: t(`figure.${name}`) })];
      const open = (): void => navigate({ view: name });
      return (
        <Button key={name} aria-label={label} title={label} onClick={open}>
          <Icon size={16} />
          <span>{t(`name.${name}`)}</span>
        </Button>
      );
    });
  return buttons;
}
