import { useStore } from 'zustand';
import { kubernetesVersions } from '../../protocol/index.ts';
import { useTexts } from '../i18n/index.ts';
import { useKubernetesVersion } from '../stage/useKubernetesVersion.ts';
import { store, useLocked } from '../state/index.ts';
import { Button, Icon, Menu, type MenuItem } from '../ui/index.ts';
import { restartOn } from './cluster-editor/start-preset.ts';

/** Shows the cluster's Kubernetes version, and a menu that starts the cluster again on another one. */
export function VersionMenu() {
  const { t } = useTexts('shell');
  const { current } = useKubernetesVersion();
  const hasCluster = useStore(store().topology, (topology) => topology !== null);
  const items: MenuItem[] = [
    { kind: 'label', id: 'about', label: t('restartOn') },
    ...kubernetesVersions.toReversed().map((version) => ({
      id: version,
      label: `Kubernetes v${version}`,
      ...(current === `v${version}` ? { disabled: true, shortcut: t('currentVersion') } : {}),
      onSelect: () => restartOn(version),
    })),
  ];
  return (
    <div className="top-bar__version">
      {!useLocked() && hasCluster && (
        <Menu items={items} align="end">
          <Button look="quiet" aria-label={`Kubernetes ${current}`} title={t('changeVersion')}>
            <span>
              <span className="top-bar__product">Kubernetes </span>
              {current}
            </span>
            <Icon name="chevronDown" size={12} />
          </Button>
        </Menu>
      )}
    </div>
  );
}
