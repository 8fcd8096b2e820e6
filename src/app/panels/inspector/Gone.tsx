import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { machineOf } from '../../kit/gestures/actions.ts';
import { isPast, store, type Target } from '../../state/index.ts';
import { largeClusterFacts } from './facts/large-cluster.ts';

/** Whether the target is an object that doesn't exist at the displayed time. */
export function useIsGone({ kind, key }: Target): boolean {
  const { world, largeCluster } = store();
  const hasRecord = useStore(world.cell('objects', key), (record) => record !== undefined);
  // In a large cluster, a record can still be loading. Only its nodes and pods are all known.
  const mayExist = useStore(
    largeCluster.changes,
    () => largeCluster.exists && (!/^(pods|nodes)\//.test(key) || largeClusterFacts(largeCluster, key) !== undefined),
  );
  return kind === 'object' && !hasRecord && !mayExist;
}

/** Says that an object is gone. In the past, it may also not have been created yet. A machine needs no Node. */
export function Gone({ objectKey }: { readonly objectKey: string }) {
  const { t } = useTexts('panels');
  const past = useStore(store().playback, isPast);
  const isMachine = machineOf({ kind: 'object', key: objectKey }) !== undefined;
  const key = isMachine ? 'noNode' : past ? 'gone' : objectKey.startsWith('pods/') ? 'deletedPod' : 'deleted';
  return (
    <div className="explain" role="status">
      <p className="card--well explain__now tone--done">{t(`inspector.${key}`)}</p>
      {!isMachine && <p className="soft">{t('inspector.goneHint')}</p>}
    </div>
  );
}
