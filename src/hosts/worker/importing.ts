import type { ImportReply, ImportRequest } from '../../protocol/import.ts';
import { planImport, tryImport } from '../../features/import/logic/index.ts';
import '../../simulation/cluster/preload.ts';

const reply = (message: ImportReply): void => self.postMessage(message);

/** Posts the summary as soon as the files are read, and the result after the trial. The page ends the worker to cancel. */
export function answerImport({ files, options }: ImportRequest): void {
  const plan = planImport(files, options);
  if ('code' in plan) return reply({ type: 'refused', refusal: plan });
  reply({ type: 'planned', summary: plan.summary, session: plan.session });
  reply({ type: 'imported', result: tryImport(plan) });
}
