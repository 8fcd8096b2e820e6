import type { ImportFile, ImportOptions, ImportRefusal, ImportResult } from './types.ts';
import { planImport } from './plan.ts';
import { tryImport, tryOrRefuse } from './trial.ts';

export { planImport, tryImport, tryOrRefuse };

/** Plans an import and tries it. Every lazy module must be loaded first, as `preload.ts` does. */
export function runImport(files: readonly ImportFile[], options: ImportOptions = {}): ImportResult | ImportRefusal {
  const plan = planImport(files, options);
  return 'code' in plan ? plan : tryOrRefuse(plan);
}
