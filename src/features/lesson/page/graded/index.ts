// What other features may use to open and review an attempt at a graded lesson.
export { Sheet } from './Sheet.tsx';
export type { AttemptController } from './attempt-controller.ts';
export { openAttempt } from './open.ts';
export { openReview } from './review.ts';
export { attemptsStartingWith, type Student } from './stored-attempt.ts';
