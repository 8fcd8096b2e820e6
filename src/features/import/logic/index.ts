import type { ImportRefusal, ImportResult } from './types.ts';
import { planImport } from './plan.ts';
import { tryImport } from './trial.ts';

export { planImport, tryImport };

/** Plans an import and tries it. Every lazy module must be loaded first, as `preload.ts` does. */
export function runImport(...input: Parameters<typeof planImport>): ImportResult | ImportRefusal {
  const plan = planImport(...input);
  return 'code' in plan ? plan : tryImport(plan);
}
