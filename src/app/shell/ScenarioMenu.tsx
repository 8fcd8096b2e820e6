import { useStore } from 'zustand';
import { onVersion } from '../../protocol/index.ts';
import { useTexts } from '../i18n/index.ts';
import type { PageActions } from './palette/choice.ts';
import { freshSession } from '../state/session/index.ts';
import { useKubernetesVersion } from '../stage/useKubernetesVersion.ts';
import { store } from '../state/index.ts';
import { randomSeed } from '../state/start-shop.ts';
import { useClusterName } from './cluster-editor/cluster-name.ts';
import { menuGroups } from './cluster-editor/presets.ts';
import { restartOn, startPreset } from './cluster-editor/start-preset.ts';
import { Button, Icon, Menu, type MenuItem } from '../ui/index.ts';
import { withFeatureItems } from './menu-items.ts';
import { useScreen } from './useScreen.ts';

/** Shows the current cluster's name and a menu for switching to another. */
export function ScenarioMenu({ actions }: { readonly actions: PageActions }) {
  const { t } = useTexts('shell');
  const topology = useStore(store().playback, (state) => state.topology);
  const { current: version } = useKubernetesVersion();
  const seed = useStore(store().playback, (state) => state.seed);
  const name = useClusterName()(topology?.name ?? '');
  // A phone's bar has no room for the version menu. The cluster editor has the same choice.
  const { isPhone } = useScreen();
  const versionItem: MenuItem = { id: 'version', label: `Kubernetes ${version} …`, onSelect: actions.cluster };
  const items: MenuItem[] = [
    ...(isPhone ? [versionItem] : []),
    { kind: 'label', id: 'begin', label: t('startWith') },
    ...menuGroups.flatMap((ids): MenuItem[] => [
      ...ids.map((id) => ({
        id,
        label: t(`clusterNames.presets.${id}`),
        hint: t(`purposes.${id}`),
        onSelect: () => startPreset(id),
      })),
      { kind: 'separator', id: `after ${ids[0]}` },
    ]),
    { id: 'build', label: t('buildCluster'), onSelect: actions.cluster },
    { id: 'sessions', label: t('sessions'), onSelect: actions.sessions },
    {
      id: 'new',
      label: t('newSession'),
      onSelect: () => (topology?.storm ? store().start(freshSession(randomSeed(), onVersion(topology))) : restartOn()),
    },
    { kind: 'separator', id: 'about' },
    ...(isPhone ? [] : [versionItem]),
    { kind: 'label', id: 'seed', label: t('seed', { seed }) },
  ];
  return (
    <Menu items={withFeatureItems('scenario', items)}>
      <Button look="quiet" className="top-bar__scenario" aria-label={`${t('scenario')}: ${name}`}>
        <Icon name="cluster" />
        <span title={name}>{name}</span>
        {/* The key remounts the icon when the name changes, which avoids a layout shift. */}
        <Icon key={name} name="chevronDown" size={12} />
      </Button>
    </Menu>
  );
}
