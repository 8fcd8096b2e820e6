import { contributions } from '../../feature-api/index.ts';
import type { FileSource } from '../../ui/dropped-files.ts';

/**
 * Lets a feature open its own files, such as a lesson, wherever they were chosen or dropped. Every place that opens
 * files calls this first, and stops if it resolves to true.
 */
export async function claimFiles(sources: readonly FileSource[]): Promise<boolean> {
  if (sources.length === 0) return false;
  for (const { claim } of contributions('files')) if (await claim?.(sources)) return true;
  return false;
}
