import type { ReactNode } from 'react';
import { onTestFinished } from 'vitest';
import { SECRET_LINE, showAndPress, type Exports } from '../../../../tests/harness/exports.tsx';
import { webLesson } from '../../../../tests/harness/lessons.ts';
import { CourseLinks } from '../page/map/CourseLinks.tsx';
import { CopyLink, Download } from '../page/editor/Actions.tsx';
import { drafts } from '../page/editor/drafts.ts';
import { saveProgress } from '../page/progress/progress.ts';
import { editorTexts } from '../text/index.ts';

async function exportDraft(view: ReactNode, button: string | RegExp): Promise<void> {
  await editorTexts.load();
  drafts.source.edit(webLesson(['Read', `setup: kubectl ${SECRET_LINE}`], ['End']));
  onTestFinished(() => drafts.source.edit(''));
  await showAndPress(view, button);
}

function downloadProgress(): Promise<void> {
  saveProgress({ finished: { secrets: { right: 1, of: 2 } } });
  return showAndPress(<CourseLinks />, 'Save progress');
}

export const exported: Exports = {
  'page/map/CourseLinks.tsx': {
    progress: {
      is: /^\{\s*"version": 1,\s*"finished": \{\s*"secrets": \{\s*"right": 1,\s*"of": 2[\s}]*$/,
      make: downloadProgress,
    },
  },
  'page/editor/Actions.tsx': {
    lesson: { asks: 'Download anyway', make: () => exportDraft(<Download file="source" />, /Download/) },
    link: {
      asks: 'Copy anyway',
      make: () => exportDraft(<CopyLink version={{}} disabled={false} onMessage={() => {}} />, 'Copy link'),
    },
  },
};
