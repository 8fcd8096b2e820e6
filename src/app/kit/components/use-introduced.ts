import { useStore } from 'zustand';
import { useAppStore } from '../../state/index.ts';
import { components, componentsAt } from './index.ts';
import type { ComponentDescriptor } from './descriptor.ts';

/** The components that the legend introduces: the API server, the rest of the control plane, then node daemons. */
export function useIntroduced(): readonly ComponentDescriptor[] {
  const { world } = useAppStore();
  const control = useStore(world.machinesByRole.cell('control-plane'), ([name = '']) => name);
  const processes = useStore(world.actorsByMachine.cell(control));
  const at = (place: ComponentDescriptor['place']): readonly ComponentDescriptor[] =>
    components.filter((part) => part.place === place);
  // Until the cluster has loaded, list the usual components to avoid a layout shift.
  const above =
    processes.length === 0 ? at('above') : componentsAt('above', control, [...processes, `${control}/etcd`]);
  return [...at('door'), ...above, ...at('node')].filter(({ introduced }) => introduced);
}
