import type { OwnBookmark } from '../../../protocol/index.ts';

/** The lesson step that a placeholder stands for until its slide has been made. */
interface PendingStep {
  readonly lessonKey: string;
  readonly index: number;
}

/** A placeholder is an ordinary slide with this `subject`, so a deck that was saved or shared early can be completed. */
export const placeholderSubject = ({ lessonKey, index }: PendingStep): string => `pending-step:${index}:${lessonKey}`;

export function pendingStepOf(slide: OwnBookmark | undefined): PendingStep | undefined {
  const match = /^pending-step:(\d+):(.+)$/.exec(slide?.subject ?? '');
  return match ? { lessonKey: match[2]!, index: Number(match[1]) } : undefined;
}

export const isPlaceholder = (slide: OwnBookmark | undefined): boolean => pendingStepOf(slide) !== undefined;
