import { useMemo } from 'react';
import { useStore } from 'zustand';
import { keyOf, splitObjectKey } from '../../../read-cluster/objects.ts';
import { podsOf } from '../../../read-cluster/workloads.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, type Target } from '../../state/index.ts';
import { lineageRows } from './owner-levels.ts';

/**
 * Shows an object's ownership tree, such as Deployment, ReplicaSet and pods. The stage highlights the pods of the
 * selected owner.
 */
export function Lineage({ target: { key } }: { readonly target: Target }) {
  const { t } = useTexts('panels');
  const { world } = store();
  const pods = useStore(world.byResource.cell('pods'));
  const sets = useStore(world.byResource.cell('replicasets'));
  const rows = useMemo(() => lineageRows(world, key), [world, key, pods, sets]); // eslint-disable-line react-hooks/exhaustive-deps -- the last two say when to look again
  if (rows.length === 0) return null;
  const record = world.object(key);
  const own = record ? podsOf(world, record).map(keyOf) : [];
  const isHighlighted = (pod: string): boolean => key.startsWith('pods/') || own.includes(pod);
  return (
    <ol className="lineage" aria-label={t('lineage.title')}>
      {rows.map(({ depth, keys }) => (
        <li key={keys[0]} aria-level={depth + 1}>
          {keys.length > 1 ? (
            <span className={keys.includes(key) ? 'lineage__here' : ''}>
              {t(isHighlighted(keys[0]!) ? 'lineage.pods' : 'lineage.otherPods', { count: keys.length })}
            </span>
          ) : (
            <Member of={keys[0]!} here={keys[0] === key} />
          )}
        </li>
      ))}
    </ol>
  );
}

function Member({ of: key, here }: { readonly of: string; readonly here: boolean }) {
  const { world, selection } = store();
  const kind = useStore(world.cell('objects', key), (record) => record?.object['kind'] as string | undefined);
  const { name } = splitObjectKey(key);
  return (
    <button
      type="button"
      className={`lineage__one ${here ? 'lineage__here' : ''}`}
      {...(here ? { 'aria-current': true } : {})}
      onClick={() => selection.getState().select({ kind: 'object', key })}
    >
      {kind} <span className="mono">{name}</span>
    </button>
  );
}
