import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import { exportFile } from '../../../../app/export/exports.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { openLessonEditor, pickLesson } from '../editor/pick.ts';
import { store } from '../../../../app/state/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { lazy, lazyAction } from '../../../../app/ui/lazy.tsx';
import { saveProgress, progress, PROGRESS_FILE, progressText, readProgress } from '../progress/progress.ts';
import { allUnfinished } from '../progress/stored-unfinished.ts';
import { claimFiles } from '../../../../app/panels/files/claim-files.ts';
import { fileText, notTextMessage } from '../../../../app/panels/files/file-text.ts';

const GlossaryDialog = lazy(() =>
  import('../../../../app/guide/glossary/GlossaryDialog.tsx').then((module) => module.GlossaryDialog),
);

const openLesson = lazyAction(() => import('../editor/open.ts').then((module) => module.openLesson));

const MAX_FILE_BYTES = 200_000;

/** The links below the list of lessons: the glossary, the user's own lessons, and saving or loading progress. */
export function CourseLinks() {
  const { t } = useTexts('lesson');
  const input = useRef<HTMLInputElement>(null);
  const state = useStore(progress());
  const [showsGlossary, setShowsGlossary] = useState(false);
  const load = async (file: File | undefined): Promise<void> => {
    if (!file || (await claimFiles([file]))) return;
    const { text, problem } = file.size < MAX_FILE_BYTES ? await fileText(file) : {};
    const loaded = text === undefined || problem ? undefined : readProgress(text);
    if (loaded) return void saveProgress(loaded);
    const message = problem
      ? notTextMessage(problem, file.name)
      : t(text?.trim() === '' ? 'course.emptyFile' : 'course.badFile', { file: file.name });
    store().tell({ tone: 'error', key: 'refused', params: { message } });
  };
  return (
    <p className="course__links">
      <Button look="quiet" onClick={() => setShowsGlossary(true)}>
        {t('course.glossary')}
      </Button>
      {showsGlossary && <GlossaryDialog onClose={() => setShowsGlossary(false)} />}
      {allUnfinished().map(
        ({ lesson, own }) =>
          own && (
            <Button key={lesson} look="quiet" onClick={() => void openLesson(own.source, own.translation)}>
              {t('course.continueOwn', { title: own.title })}
            </Button>
          ),
      )}
      <Button look="quiet" onClick={() => pickLesson()}>
        {t('course.open')}
      </Button>
      <Button look="quiet" onClick={openLessonEditor}>
        {t('course.write')}
      </Button>
      {Object.keys(state.finished).length > 0 && (
        <Button look="quiet" onClick={() => void exportFile(PROGRESS_FILE, progressText(state))}>
          {t('course.save')}
        </Button>
      )}
      <Button look="quiet" onClick={() => input.current?.click()}>
        {t('course.load')}
      </Button>
      <input
        ref={input}
        type="file"
        accept=".json"
        hidden
        onChange={({ currentTarget }) => {
          void load(currentTarget.files?.[0]);
          currentTarget.value = '';
        }}
      />
    </p>
  );
}
