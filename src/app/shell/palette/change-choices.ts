import type { Translate } from '../../i18n/index.ts';
import { changeItems } from '../../kit/changes/items.ts';
import { ownKeys, qualifiedName } from '../../kit/changes/targets.ts';
import { store } from '../../state/index.ts';
import type { Choice } from './choice.ts';

/** Further objects of a kind have these actions once they are selected. */
const MOST_OF_A_KIND = 100;

/** Returns the everyday changes that are possible now, such as "Autoscale: web". */
export function changeChoices(t: Translate<'actions'>): Choice[] {
  const nodes = [...store().world.tables.machines.keys()].map((name) => `nodes/${name}`);
  const keys = [...['deployments', 'statefulsets', 'daemonsets', 'services'].map(ownKeys), nodes].flatMap((all) =>
    all.slice(0, MOST_OF_A_KIND),
  );
  return keys.flatMap((key) =>
    changeItems(key, t)
      .filter(({ disabled }) => !disabled)
      .map(({ id, label, description, onSelect }): Choice => {
        const isLoad = key.startsWith('services/');
        return {
          id: `change ${id} ${key}`,
          group: 'change',
          label: `${label}: ${qualifiedName(key)}`,
          alias: isLoad ? t('load') : label,
          ...(description !== undefined && { description }),
          words: isLoad ? [t('load'), 'load', 'traffic'] : /autoscal/i.test(id) ? ['autoscale', 'hpa'] : [],
          run: onSelect,
        };
      }),
  );
}
