import { useStore } from 'zustand';
import { endpointsOf, isUnready } from '../../../read-cluster/endpoints.ts';
import { useAppStore } from '../../state/index.ts';
import { useRevision } from '../desired-state/useWorkloads.ts';

/** How many endpoints a Service has, how many are ready or ought to be, and how many ready ones can't respond. */
export function useEndpoints(service: string): {
  readonly total: number;
  readonly ready: number;
  readonly expected: number;
  readonly dead: number;
} {
  const { world } = useAppStore();
  useRevision();
  useStore(world.poweredOff.cell(''));
  const all = endpointsOf(world, service);
  const ready = all.filter((endpoint) => endpoint.ready);
  const expected = ready.length + all.filter(isUnready).length;
  return { total: all.length, ready: ready.length, expected, dead: ready.filter(({ dead }) => dead).length };
}
