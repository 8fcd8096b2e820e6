import { useMemo } from 'react';
import { useStore } from 'zustand';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { dataViewOf, useAppStore } from '../../state/index.ts';
import { useSnapshot, type Snapshot } from '../drawing/snapshot.ts';

/** Like `useSnapshot`, but an object that the user chose is the only subject, even if it doesn't exist. */
export function useDataSnapshot(name: 'storage' | 'config'): Snapshot {
  const snapshot = useSnapshot();
  const subject = useStore(useAppStore().view, (view) => view.subject ?? '');
  return useMemo(() => {
    const isKey = splitObjectKey(subject).namespace !== '' || snapshot.world.object(subject) !== undefined;
    return dataViewOf(subject) === name && isKey ? { ...snapshot, subjects: [subject] } : snapshot;
  }, [snapshot, subject, name]);
}
