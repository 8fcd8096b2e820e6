import { mergeAttempts } from '../graded/stored-attempt.ts';
import { mergeProgress } from './progress.ts';
import { mergeUnfinished } from './stored-unfinished.ts';

/** Combines progress, an attempt or an unfinished lesson with a backup's. Returns undefined for other work. */
export const mergeWork = (key: string, stored: string, restored: string): string | undefined =>
  mergeAttempts(key, stored, restored) ??
  mergeProgress(key, stored, restored) ??
  mergeUnfinished(key, stored, restored);
