import type { DocumentText, PasteMistake } from '../../../../yaml/index.ts';
import { kubeglassNote } from '../../../contracts/support.ts';
import type { Session } from '../session.ts';

export function notePasteMistake(session: Session, document: DocumentText, mistake: PasteMistake | undefined): void {
  if (!mistake) return;
  const { line, cause } = mistake;
  const message = kubeglassNote(`line ${line} ${cause}`);
  session.problems.push({ message, document: document.index, line, column: 1 });
  session.context.onNote?.(message);
}
