import { useMemo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store, splitObjectKey, type Target } from '../../state/index.ts';
import { lineageOf } from './owner-levels.ts';

/**
 * Shows an object's ownership chain, such as Deployment, ReplicaSet and pods. The stage highlights the pods of the
 * selected owner.
 */
export function Lineage({ target: { key } }: { readonly target: Target }) {
  const { t } = useTexts('panels');
  const { world } = store();
  const pods = useStore(world.byResource.cell('pods'));
  const sets = useStore(world.byResource.cell('replicasets'));
  const levels = useMemo(() => lineageOf(world, key), [world, key, pods, sets]); // eslint-disable-line react-hooks/exhaustive-deps -- the last two say when to look again
  if (levels.length === 0) return null;
  return (
    <ol className="lineage" aria-label={t('lineage.title')}>
      {levels.map((keys) => (
        <li key={keys[0]}>
          {keys.length > 1 && keys[0]!.startsWith('pods/') ? (
            <span className={keys.includes(key) ? 'lineage__here' : ''}>
              {t('lineage.pods', { count: keys.length })}
            </span>
          ) : (
            keys.map((one) => <Member key={one} of={one} here={one === key} />)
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
