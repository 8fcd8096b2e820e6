import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useAppStore } from '../../state/index.ts';

/** The number of pending pods that are drawn. The rest are only counted. */
const SHOWN = 12;

/** The number of pending pods in a large cluster. Also requests the full objects of the first few, to draw them. */
export function useWaiting(): number {
  const own = useAppStore();
  const { largeCluster } = own;
  const count = useStore(largeCluster.changes, () => largeCluster.seats.waiting.size);
  const first = useStore(largeCluster.changes, () =>
    [...largeCluster.seats.waiting]
      .slice(0, SHOWN)
      .map((slot) => largeCluster.podKey(slot))
      .join(' '),
  );
  useEffect(() => own.requestDetails('waiting', first === '' ? [] : first.split(' ')), [own, first]);
  return count;
}
