// What the status says while the namespace filter hides part of the cluster.
import { translate, type Language } from '../../i18n/index.ts';
import { chooseNamespace } from '../../state/choose-namespace.ts';
import { splitObjectKey, store } from '../../state/index.ts';
import type { Block } from '../document/model.ts';
import type { ChosenStatus } from './choose.ts';
import type { StatusFacts } from './facts.ts';

/** Says that the filter is on, and whether it hides what the listed action is about. */
export function filterBlocks({ action }: ChosenStatus, { filtered }: StatusFacts, language: Language): Block[] {
  if (!filtered) return [];
  const t = translate('status', language);
  const [subject = ''] = action?.subjects ?? [];
  const { namespace, hiddenPods: count } = filtered;
  const text = store().world.filter.shows(subject)
    ? t(count > 0 ? 'filter.hides' : 'filter.only', { namespace, count })
    : t('filter.elsewhere', { namespace: splitObjectKey(subject).namespace });
  const waiting = action?.wait?.objects ?? [];
  const isWaitHidden =
    store().world.filter.shows(subject) && waiting.length > 0 && !waiting.some(store().world.filter.shows);
  const showAll = { label: t('filter.showAll'), run: () => chooseNamespace(store(), '') };
  return [
    { kind: 'note', text: isWaitHidden ? `${text} ${t('filter.waiting')}` : text },
    { kind: 'actions', isMinor: true, actions: [showAll] },
  ];
}
