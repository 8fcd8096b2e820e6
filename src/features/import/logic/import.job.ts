import type { ImportFile, ImportReply, ImportRequest } from './types.ts';
import type { Job } from '../../../session/jobs/job.ts';
import '../../../session/preload.ts';
import { planImport, tryImport } from './index.ts';

/** Reports the summary as soon as the files are read, and returns the result after the trial. */
export const job: Job<ImportRequest, ImportReply, ImportReply> = ({ files, options }, report) => {
  let rendered: readonly ImportFile[] | undefined;
  const plan = planImport(files, options, ({ files: texts }) => {
    if (texts.length < files.length || texts.some((file) => !files.includes(file))) rendered = texts;
  });
  if ('code' in plan) return { type: 'refused', refusal: plan };
  report({ type: 'planned', summary: plan.summary, session: plan.session, ...(rendered && { rendered }) });
  const result = tryImport(plan);
  return 'code' in result ? { type: 'refused', refusal: result } : { type: 'imported', result };
};
