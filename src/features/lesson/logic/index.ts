// What other features may use to read a lesson and follow its steps, without a page or a simulation.
export { actionOf, commandOf, describeAction, isSameCommand, SETUP_TERMINAL, TEST_TERMINAL } from './actions.ts';
export type { ClusterView } from './conditions/view.ts';
export { containingText, continuesLog, hasAnswersOf } from './contained-work.ts';
export { isTranslation, splitFile } from './format/file.ts';
export {
  bytesOf,
  IMAGE_FILE,
  type Images,
  imageUrlOf,
  joinImages,
  MAX_IMAGE_BYTES,
  splitImages,
} from './format/images.ts';
export { inlineOf, sectionsOf } from './format/markdown.ts';
export { MAX_LESSON_BYTES, type LessonProblem, problemMessage } from './format/problems.ts';
export {
  type Criterion,
  entryOf,
  scoreWithoutReplay,
  type TaskScore,
  type TaskWork,
  totalOf,
} from './graded/attempt.ts';
export { isGoal } from './goal.ts';
export { studentsCopy } from './graded/students-copy.ts';
export { type GradedTask, tasksOf } from './graded/tasks.ts';
export {
  type CodeBlock,
  type Inline,
  isDeck,
  isScored,
  isTask,
  type Lesson,
  type LessonLanguage,
  type LessonText,
  plainText,
  type Span,
  type Step,
  type StepText,
  type TextBlock,
  viewOfStep,
} from './lesson.ts';
export { Playthrough, TEST_DELAY_US, type Visit } from './playthrough.ts';
export { readLesson } from './read.ts';
export { type Action, type Condition, stepBlock, type Test } from './schema.ts';
export { goToNextStep, perform, type Script, type ScriptTarget, taskTimeoutUs, waitUntil } from './script.ts';
export { cleanName, lessonFor, MAX_NAME_LENGTH } from './student.ts';
export { readTranslation } from './translate.ts';
export { durationUs, fill, fillAll, type Values } from './values.ts';
export { failedIn } from './request-counts.ts';
export { periodOf } from './step-period.ts';
export { picturedAt } from './step-period.ts';
