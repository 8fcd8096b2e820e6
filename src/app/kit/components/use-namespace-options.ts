import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { canFilter } from '../../state/world/choose-namespace.ts';

/** The namespace filter's value and its options, with a student's own first. There are none if there is no choice. */
export function useNamespaceOptions() {
  const { t } = useTexts('views');
  const store = useAppStore();
  const { filter, byResource } = store.world;
  const namespace = useStore(filter.state);
  useStore(byResource.cell('namespaces'));
  useStore(store.activity.state);
  useStore(store.deck.state, ({ shown }) => shown);
  const { choices, home } = filter;
  const hasChoice = canFilter(store) && (choices.length > 1 || namespace !== '');
  const options = (hasChoice ? [...new Set(['', home, ...choices])] : []).map((name) => ({
    name,
    label: name === '' ? t('namespace.all') : name === home ? t('namespace.own') : t('namespace.one', { name }),
  }));
  return { namespace, options };
}
