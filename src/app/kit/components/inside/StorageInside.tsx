import type { InsideProps } from '../descriptor.ts';
import { useInspection } from '../use-inspection.ts';
import { Holdings } from './Holdings.tsx';

/** Lists the disks. Their files are drawn on the stage. */
export function StorageInside({ actor }: InsideProps) {
  const inspection = useInspection(actor, 'storage');
  if (!inspection) return null;
  return <Holdings value={{ ...inspection, list: inspection.list.map(({ contents: _, ...disk }) => disk) }} />;
}
