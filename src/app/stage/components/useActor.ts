import { useStore } from 'zustand';
import type { ActorState } from '../../../protocol/index.ts';
import { isHighlighted, useAppStore } from '../../state/index.ts';
import { useIsHandheld } from '../../ui/useBreakpoint.ts';

/** `absent` means that it isn't installed yet, as on bare machines. */
export type ShownState = ActorState | 'absent';

export function useActorState(id: string): ShownState {
  const { world, topology, concealment } = useAppStore();
  const isConcealed = useStore(concealment.isOn);
  const missing = useStore(topology, (cluster) => (isConcealed ? 'running' : cluster?.bare ? 'absent' : 'stopped'));
  return useStore(world.cell('actors', id), (record) => record?.state ?? missing);
}

export const useIsOff = (machine: string): boolean =>
  useStore(useAppStore().world.cell('machines', machine), (record) => record?.powered === false);

/** Whether the guide's step names an object, or the pointer is on its name. */
export const useIsHighlighted = (key: string): boolean =>
  useStore(useAppStore().highlight, (state) => isHighlighted(state, key));

/** The key of the selected thing, for the details that it adds to the picture. A phone's picture stays as it is. */
export function useDetailedKey(): string | undefined {
  const isHandheld = useIsHandheld();
  return useStore(useAppStore().selection, ({ selected }) => (isHandheld ? undefined : selected?.key));
}

export const useSelected = (key: string): boolean =>
  useStore(useAppStore().selection, ({ selected }) => selected?.key === key);
