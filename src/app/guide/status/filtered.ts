// What the status says while the namespace filter hides part of the cluster.
import { translate, type Language } from '../../i18n/index.ts';
import { chooseNamespace } from '../../state/choose-namespace.ts';
import { splitObjectKey, store } from '../../state/index.ts';
import type { Block } from '../document/model.ts';
import type { ChosenStatus } from './choose.ts';
import type { StatusFacts } from './facts.ts';

/** Says that the filter is on, and whether it hides what the listed action is about. */
export function filterBlocks(
  { action }: ChosenStatus,
  { filtered, student, hidesNames }: StatusFacts,
  language: Language,
): Block[] {
  const t = translate('status', language);
  const { home } = store().world.filter;
  const showOwn = { label: t('class.showOwn'), run: () => chooseNamespace(store(), home) };
  if (!filtered) return student && home ? [{ kind: 'actions', isMinor: true, actions: [showOwn] }] : [];
  const [subject = ''] = action?.subjects ?? [];
  const { namespace, hiddenPods: count } = filtered;
  const text = store().world.filter.shows(subject)
    ? t(count > 0 && !hidesNames ? 'filter.hides' : 'filter.only', { namespace, count })
    : t('filter.elsewhere', { namespace: splitObjectKey(subject).namespace });
  const waiting = action?.wait?.objects ?? [];
  const isWaitHidden =
    !hidesNames &&
    store().world.filter.shows(subject) &&
    waiting.length > 0 &&
    !waiting.some(store().world.filter.shows);
  const showAll = { label: t('filter.showAll'), run: () => chooseNamespace(store(), '') };
  return [
    { kind: 'note', text: isWaitHidden ? `${text} ${t('filter.waiting')}` : text },
    { kind: 'actions', isMinor: true, actions: [showAll] },
  ];
}
