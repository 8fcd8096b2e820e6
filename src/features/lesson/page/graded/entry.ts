// The ways into a graded lesson. This file is part of the first download.
import { lazyAction, lazyModule } from '../../../../app/ui/lazy.tsx';
import { gradedTexts, taskTestsTexts } from '../../text/index.ts';

export const withGradedText = { needs: [gradedTexts, taskTestsTexts] };

const opener = lazyModule(() => import('./open.ts'), withGradedText);

export const openExamLink = lazyAction(() => opener.load().then((module) => module.openExamLink));
export const openOwnLesson = lazyAction(() => opener.load().then((module) => module.openOwnLesson));
export const resumeAttempt = lazyAction(() => opener.load().then((module) => module.resumeAttempt));
export const closeAttempt = lazyAction(() => opener.load().then((module) => module.closeAttempt));
