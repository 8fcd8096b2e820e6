import { useState } from 'react';
import { useTexts } from '../../../i18n/index.ts';
import { etcdKeyOf } from '../../../../read-cluster/etcd-key.ts';
import { type PlaybackState, useAppStore } from '../../../state/index.ts';
import { useThrottled } from '../../../ui/index.ts';
import type { InsideProps } from '../descriptor.ts';
import { useInspection } from '../use-inspection.ts';
import { Rest } from './Holdings.tsx';

const MAX_KEYS = 50;

const momentOf = ({ branch, revision, playheadUs }: PlaybackState): string => `${branch} ${revision} ${playheadUs}`;

/** The keys of the API objects in etcd. Those of the user's own workloads come first, and Leases and Events last. */
export function EtcdInside({ actor }: InsideProps) {
  const { t } = useTexts('mechanism');
  const { world, playback, selection } = useAppStore();
  const inspection = useInspection(actor, 'etcd');
  const [filter, setFilter] = useState('');
  useThrottled(playback, momentOf, 500);
  const rank = (key: string): number => (/^(leases|events)\//.test(key) ? 2 : key.includes('/default/') ? 0 : 1);
  const rows = [...world.tables.objects]
    .map(([key, record]) => ({ key, record, rank: rank(key), path: etcdKeyOf(world, key, record) }))
    .filter(({ path }) => path.includes(filter.trim().toLowerCase()))
    .sort((a, b) => a.rank - b.rank || (a.path < b.path ? -1 : 1));
  return (
    <>
      <input
        type="search"
        className="etcd-keys__filter"
        aria-label={t('keys.filter')}
        placeholder={t('keys.filter')}
        value={filter}
        onChange={({ target }) => setFilter(target.value)}
      />
      <table className="inside__table etcd-keys">
        <thead>
          <tr>
            <th>{t('keys.key')}</th>
            <th className="inside__number">{t('keys.revision')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, MAX_KEYS).map(({ key, record, path }) => (
            <tr key={key}>
              <td>
                <button type="button" onClick={() => selection.getState().select({ kind: 'object', key }, 'yaml')}>
                  {path}
                </button>
              </td>
              <td className="inside__number">{record.object.metadata.resourceVersion}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <p className="soft">{t('keys.none')}</p>}
      {rows.length > MAX_KEYS && <p className="soft">{t('keys.more', { shown: MAX_KEYS, total: rows.length })}</p>}
      {inspection && <Rest value={inspection} />}
    </>
  );
}
