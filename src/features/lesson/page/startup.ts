// What other features may use at startup. Everything here is part of the first download.
export { enterLesson, showLesson } from './open/activity.ts';
export { withGradedText } from './graded/entry.ts';
