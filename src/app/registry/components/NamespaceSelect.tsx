import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from './use-app-store.ts';
import { canFilter, chooseNamespace } from '../../state/choose-namespace.ts';
import { Select } from '../../ui/index.ts';

/** No namespace can have this name. */
const ALL = '*';

/** Chooses the namespace filter. It's left out while there is nothing to choose. */
export function NamespaceSelect() {
  const { t } = useTexts('views');
  const store = useAppStore();
  const { filter, byResource } = store.world;
  const namespace = useStore(filter.state);
  useStore(byResource.cell('namespaces'));
  useStore(store.activity.state);
  useStore(store.deck.state, ({ shown }) => shown);
  if (!canFilter(store) || (filter.choices.length < 2 && namespace === '')) return null;
  return (
    <Select
      className={namespace === '' ? 'view-bar__subject' : 'view-bar__subject view-bar__subject--filtered'}
      label={t('namespace.label')}
      value={namespace || ALL}
      options={[
        { value: ALL, label: t('namespace.all') },
        ...filter.choices.map((name) => ({ value: name, label: t('namespace.one', { name }) })),
      ]}
      onChange={(value) => chooseNamespace(store, value === ALL ? '' : value)}
    />
  );
}
