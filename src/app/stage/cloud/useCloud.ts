import { useContext } from 'react';
import { useStore } from 'zustand';
import { useAppStore, useConcealed } from '../../state/index.ts';
import { LayersContext } from '../layers/layers.ts';
import { CLOUD } from './needed.ts';

/** Whether the cloud is drawn: the cluster has one, and its layer or the details are on. */
export function useHasCloud(): boolean {
  const { world, settings } = useAppStore();
  const exists = useStore(world.actorsByMachine.cell('outside'), (actors) => actors.includes(CLOUD));
  const isConcealed = useConcealed();
  const detailed = useStore(settings, ({ instruments }) => instruments && !isConcealed);
  return (useContext(LayersContext).cloud === true || detailed) && exists;
}

/** Whether the guide's step asks for the cloud, or the user does in free play. The control plane then folds. */
export function useIsCloudSubject(): boolean {
  const { settings, highlight } = useAppStore();
  const isChosen = useStore(settings, ({ layers }) => layers.includes('cloud'));
  const isAsked = useStore(highlight, ({ shown }) => (shown.length > 0 ? shown.includes('cloud') : isChosen));
  return useHasCloud() && isAsked;
}
