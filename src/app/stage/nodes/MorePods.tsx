import { useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { explain } from '../../kit/gestures/actions.ts';
import { InvolvedContext } from '../involved.ts';
import { visibleSlots, type Grid, type Slots } from './slots.ts';

const REFRESH_MS = 500;
/** Stands in for the playback while all pods fit, so that no frame does any work for them. */
const IDLE = { getState: (): unknown => undefined, subscribe: () => (): void => undefined };

/** The slots of the pods that have room: the selected one first, then the failing ones, then those that the guide shows. */
export function useVisibleSlots(slots: Slots, grid: Grid): Slots {
  const { world, selection, playback } = useAppStore();
  const isFull = slots.size > grid.rows * grid.columns;
  const selected = useStore(selection, (state) => (isFull ? state.selected?.key : undefined));
  const involved = useContext(InvolvedContext);
  const read = useMemo(() => {
    const fails = (key: string): boolean => {
      const pod = world.object(key);
      return pod !== undefined && podStatusOf(pod).tone === 'bad';
    };
    return (): string => (isFull ? [...slots.keys()].filter(fails).join() : '');
  }, [world, slots, isFull]);
  const joined = useThrottled<unknown, string>(isFull ? playback : IDLE, read, REFRESH_MS);
  return useMemo(() => {
    const failing = new Set(joined.split(','));
    return visibleSlots(slots, grid, (key) =>
      key === selected ? 0 : failing.has(key) ? 1 : involved.includes(key) ? 2 : 3,
    );
  }, [slots, grid, selected, joined, involved]);
}

/** Counts the pods that have no room. It opens their node in the inspector, or the App view if they have none. */
export function MorePods({ node, count }: { readonly node: string; readonly count: number }) {
  const label = useTexts('stage').t('morePods', { count });
  const { navigate } = useAppStore();
  const open = (): void =>
    node === '' ? navigate({ view: 'app' }) : explain({ kind: 'object', key: `nodes/${node}` });
  return (
    <button type="button" className="stage-more nopan" aria-label={label} title={label} onClick={open}>
      +{count}
    </button>
  );
}
