import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/feature-api/feature.ts';
import { useCurrentActivity } from '../../app/state/index.ts';
import { lazy, lazyAction, lazyModule } from '../../app/ui/lazy.tsx';
import { withGradedText } from '../lesson/page/startup.ts';
import { editorTexts } from '../lesson/text/index.ts';
import { homeworkTexts, texts } from './text/index.ts';

declare module '../../app/state/navigation/page-state.ts' {
  interface DialogNames {
    homework: true;
  }
}

const withText = { needs: [homeworkTexts] };
const gradeText = lazyAction(() => import('./page/teacher.ts').then((module) => module.gradeText), withText);
const handOut = lazyAction(() => import('./page/teacher.ts').then((module) => module.handOut), withText);
const openLink = lazyAction(() => import('./page/link.ts').then((module) => module.openHomeworkLink), withText);
const openFile = lazyAction(() => import('./page/link.ts').then((module) => module.openHomeworkFile), withText);
const assignments = lazyModule(() => import('./page/assignment.ts').then((module) => module.findAssignment), withText);

export const homeworkFeature: Feature = {
  texts,
  dialogs: {
    homework: {
      View: lazy(() => import('./page/HomeworkDialog.tsx').then((module) => module.HomeworkDialog), {
        needs: [homeworkTexts, editorTexts, ...withGradedText.needs],
      }),
      takesFiles: true,
    },
  },
  slots: {
    aboveGuide: {
      View: lazy(() => import('./page/HomeworkGuide.tsx').then((module) => module.HomeworkGuide), withText),
      useIsShown: () => ['homework', 'hand-in'].includes(useCurrentActivity().kind),
    },
  },
  palette: lazyModule(() => import('./page/palette.ts').then((module) => module.homeworkChoices)),
  links: {
    matches: ({ opens }) => /^#(homework|handin)=/.test(opens),
    stays: ({ opens }) => opens.startsWith('#homework='),
    // These links open a dialog over the user's own session.
    sessionOf: (opens) => Promise.resolve(void openLink(opens)),
  },
  mergeWork: lazyModule(() => import('./page/kept-homework.ts').then((module) => module.mergeHomework)),
  describeWork: lazyModule(() => import('./page/describe-work.ts').then((module) => module.describeHomework), withText),
  files: {
    openText: (name, text) => {
      const kind = /^\s*\{\s*"kubeglass":\s*"([\w-]+)"/.exec(text)?.[1] ?? '';
      return /^homework(-set)?$/.test(kind) ? openFile(text) : /^hand-in(-set)?$/.test(kind) && gradeText(name, text);
    },
  },
  HandInPage: lazy(() => import('./page/GradedHandIn.tsx').then((module) => module.GradedHandIn), withText),
  findAssignment: async (key) => (key.startsWith('homework:') ? (await assignments.load())(key) : undefined),
  lessonEditorAction: { label: () => translate('homeworkMenu')('fromEditor'), run: ({ files }) => void handOut(files) },
};
