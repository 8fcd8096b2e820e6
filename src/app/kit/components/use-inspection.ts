import { useStore } from 'zustand';
import { inspectionOf, type Inspections } from '../../../protocol/index.ts';
import { useAppStore } from '../../state/index.ts';

/** A process's internal state at the displayed time. Undefined if it has none or isn't one of `components`. */
export const useInspection = <Component extends keyof Inspections>(
  actor: string,
  ...components: readonly Component[]
): Inspections[Component] | undefined =>
  useStore(useAppStore().world.cell('actors', actor), (record) => inspectionOf(record, ...components));
