// What other features may use of the lesson editor's drafts and checks.
export { Problems } from './Problems.tsx';
export { withImageFiles } from './add-images.ts';
export { drafts, type LessonFiles, replaceDrafts } from './drafts.ts';
export { inFile, isError, reviewFiles } from './findings.ts';
export { filesInLink, lessonLink, linkedText } from './link.ts';
export { admit } from './open.ts';
export { pickLesson } from './pick.ts';
export { type FileProblem, readFiles } from './reading.ts';
export { usePlay } from './usePlay.ts';
