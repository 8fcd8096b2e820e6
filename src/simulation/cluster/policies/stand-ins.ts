import type { StandInTable } from '../behaviors/table.ts';

/** A cluster's stand-ins and behaviors. The first command that sets any loads their code and creates the table. */
export interface StandIns {
  table?: StandInTable;
}

/** Lists the start-up times for the page, which reads them from the registry's inspection. */
export const inspectStandIns = ({ table }: StandIns): { readonly standIns?: Record<string, number> } =>
  table?.startupSeconds.size ? { standIns: Object.fromEntries(table.startupSeconds) } : {};
