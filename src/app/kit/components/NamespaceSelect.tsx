import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { chooseNamespace } from '../../state/world/choose-namespace.ts';
import { Select } from '../../ui/index.ts';
import { useNamespaceOptions } from './use-namespace-options.ts';

/** No namespace can have this name. */
const ALL = '*';

/** Chooses the namespace filter. It's left out while there is nothing to choose. */
export function NamespaceSelect() {
  const { t } = useTexts('views');
  const store = useAppStore();
  const { namespace, options } = useNamespaceOptions();
  if (options.length === 0) return null;
  return (
    <Select
      className={namespace === '' ? 'view-bar__subject' : 'view-bar__subject view-bar__subject--filtered'}
      label={t('namespace.label')}
      value={namespace || ALL}
      options={options.map(({ name, label }) => ({ value: name || ALL, label }))}
      onChange={(value) => chooseNamespace(store, value === ALL ? '' : value)}
    />
  );
}
