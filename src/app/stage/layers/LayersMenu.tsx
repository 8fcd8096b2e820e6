import { Layers } from 'lucide-react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useNamespaceOptions } from '../../kit/components/use-namespace-options.ts';
import { useAppStore } from '../../state/index.ts';
import { chooseNamespace } from '../../state/world/choose-namespace.ts';
import { Button, Menu, type MenuItem } from '../../ui/index.ts';
import { layerNames } from './layers.ts';
import { objectLayerNames } from '../object-layers/choose-layer.ts';

function useNamespaceItems(): MenuItem[] {
  const store = useAppStore();
  const { namespace, options } = useNamespaceOptions();
  const items = options.map(({ name, label }) => ({
    id: `namespaces/${name}`,
    label,
    checked: name === namespace,
    onSelect: () => chooseNamespace(store, name === namespace ? '' : name),
  }));
  return items.length > 0 ? [{ kind: 'separator', id: 'filter' }, ...items] : [];
}

/** Turns the Cluster view's layers on and off, and chooses its namespace. */
export function LayersMenu() {
  const { t } = useTexts('stage');
  const { settings, topology } = useAppStore();
  const hasCloud = useStore(topology, (cluster) => cluster?.cloud === true);
  const chosen = useStore(settings, ({ layers }) => layers);
  const namespaces = useNamespaceItems();
  const isSubject = (id: string): boolean => objectLayerNames.some((name) => name === id);
  const others = (id: string): string[] => chosen.filter((name) => name !== id && !(isSubject(id) && isSubject(name)));
  const items = [...layerNames.filter((id) => id !== 'cloud' || hasCloud), ...objectLayerNames].map((id): MenuItem => ({
    id,
    label: t(`layers.${id}`),
    checked: chosen.includes(id),
    onSelect: () => settings.getState().change({ layers: chosen.includes(id) ? others(id) : [...others(id), id] }),
  }));
  return (
    <Menu align="end" items={[{ kind: 'label', id: 'title', label: t('layers.always') }, ...items, ...namespaces]}>
      <Button look="quiet" aria-label={t('layers.title')}>
        <Layers size={16} />
        <span>{t('layers.title')}</span>
      </Button>
    </Menu>
  );
}
