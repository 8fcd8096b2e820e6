import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { loadBundle, useTexts } from '../i18n/index.ts';
import { pageState, setPage, store, type PageState } from '../state/index.ts';
import { afterFirstPicture } from '../ui/first-picture.ts';
import { lazy, lazyWithoutTexts } from '../ui/lazy.tsx';
import { saveFile } from '../ui/save-file.ts';
import { Column } from './column/Column.tsx';
import { usePanes } from './column/panes.ts';
import { embedClass, embedIn } from './links/embed.ts';
import { MainView } from './MainView.tsx';
import type { PageActions } from './palette/choice.ts';
import { TimeControls } from './timeline/TimeControls.tsx';
import { Timeline } from './timeline/Timeline.tsx';
import { TopBar } from './TopBar.tsx';
import { useFocusRequests } from './useFocusRequests.ts';
import { useKeptLesson } from '../../features/lesson/page/useKeptLesson.ts';
import { useLessonInput } from '../../features/lesson/page/useLessonInput.ts';
import { useNewer } from './useNewer.ts';
import { useOutOfSight } from './useOutOfSight.ts';
import { usePageActions } from './usePageActions.ts';
import { usePageKeys } from './usePageKeys.ts';
import { usePanelLink } from './usePanelLink.ts';
import { useScreen } from './useScreen.ts';
import { useStoryPrefetch } from '../../features/story/page/useStoryPrefetch.ts';
import './shell.css';

const Notices = lazyWithoutTexts(() => import('./Notices.tsx').then((module) => module.Notices));
const KeyMap = lazy(() => import('./KeyMap.tsx').then((module) => module.KeyMap));
const Palette = lazy(() => import('./palette/Palette.tsx').then((module) => module.Palette));
const Present = lazy(() => import('../../features/slides/page/present/Present.tsx').then((module) => module.Present));
const TopologyDialog = lazy(() =>
  import('./cluster-editor/TopologyDialog.tsx').then((module) => module.TopologyDialog),
);
const SessionsDialog = lazy(() => import('./sessions/SessionsDialog.tsx').then((module) => module.SessionsDialog));
const ShareDialog = lazy(() =>
  import('../../features/share/page/ShareDialog.tsx').then((module) => module.ShareDialog),
);
const LessonEditor = lazy(() =>
  Promise.all([import('../../features/lesson/page/editor/LessonEditor.tsx'), loadBundle('editor')]).then(
    ([module]) => module.LessonEditor,
  ),
);
const HandoutDialog = lazy(async () => {
  const [{ HandoutDialog }] = await Promise.all([
    import('../../features/slides/page/handout/HandoutDialog.tsx'),
    loadBundle('handout'),
  ]);
  return HandoutDialog;
});
const FilesDialog = lazy(() =>
  Promise.all([import('./files/FilesDialog.tsx'), loadBundle('terminalDialogs')]).then(
    ([module]) => module.FilesDialog,
  ),
);
const ImportDialog = lazy(() =>
  Promise.all([import('../../features/import/page/ImportDialog.tsx'), loadBundle('importing')]).then(
    ([module]) => module.ImportDialog,
  ),
);
const HomeworkDialog = lazy(() =>
  Promise.all([import('../../features/homework/page/HomeworkDialog.tsx'), loadBundle('homework')]).then(
    ([module]) => module.HomeworkDialog,
  ),
);
const DrillDialog = lazy(() =>
  Promise.all([import('../../features/drill/page/DrillDialog.tsx'), loadBundle('drill')]).then(
    ([module]) => module.DrillDialog,
  ),
);
const Classroom = lazy(() => import('../../features/classroom/page/Classroom.tsx').then((module) => module.Classroom));
const ClassCode = lazy(() =>
  import('../../features/classroom/page/poll/ClassCode.tsx').then((module) => module.ClassCode),
);

/** The code for notices is large, so it loads after the first frame, unless a notice is already waiting. */
function useNoticesNeeded(): boolean {
  const [isDrawn, setDrawn] = useState(false);
  useEffect(() => void afterFirstPicture().then(() => setDrawn(true)), []);
  return useStore(store().notices, (state) => state.notices.length > 0) || isDrawn;
}

const embed = embedIn(location.search);

/** The page's frame: the top bar, the side column, the main view and the time bar. */
export function Shell() {
  const { t } = useTexts('shell');
  const { dialog, presenting, maximized, hasClass } = useStore(pageState);
  const screen = useScreen();
  const panes = usePanes(screen);
  const actions = usePageActions();
  const hasNotices = useNoticesNeeded();
  useNewer(presenting);
  usePageKeys(actions);
  useFocusRequests(presenting);
  usePanelLink();
  useOutOfSight(embed !== undefined);
  useKeptLesson();
  useLessonInput();
  useStoryPrefetch();
  const isTyping = screen.hasKeyboard && !embed && panes.includes('drawer');
  const isCovered = screen.isStacked && (isTyping || maximized === panes[0]);
  const classes = [
    'shell',
    presenting ? 'shell--present' : embedClass(embed),
    screen.isStacked && 'shell--stacked',
    isCovered && 'shell--covered',
    isTyping && 'shell--typing',
  ];
  return (
    <div className={classes.filter(Boolean).join(' ')} style={{ height: screen.heightAboveKeyboard || undefined }}>
      <a className="skip" href="#stage">
        {t('skipToStage')}
      </a>
      <button className="skip" onClick={actions.text}>
        {t('asText')}
      </button>
      <TopBar actions={actions} isRailShown={panes.includes('rail')} />
      {hasClass && <Classroom />}
      <Column panes={panes} screen={screen} />
      <MainView isNarrow={screen.isNarrow} />
      <footer className="time-bar">
        <TimeControls />
        <Timeline />
      </footer>
      {hasNotices && <Notices presenting={presenting} />}
      {presenting && <Present panes={panes} onNotes={actions.notes} />}
      <OpenDialog dialog={dialog} actions={actions} isNarrow={screen.isNarrow} />
    </div>
  );
}

interface OpenDialogProps extends Pick<PageState, 'dialog'> {
  readonly actions: PageActions;
  readonly isNarrow: boolean;
}

const closeDialog = (): void => setPage({ dialog: null });

function OpenDialog({ dialog, actions, isNarrow }: OpenDialogProps) {
  switch (dialog) {
    case 'keys':
      return <KeyMap onClose={closeDialog} />;
    case 'share':
      return <ShareDialog onClose={closeDialog} />;
    case 'topology':
      return <TopologyDialog narrow={isNarrow} onClose={closeDialog} onSave={saveFile} />;
    case 'sessions':
      return <SessionsDialog onClose={closeDialog} />;
    case 'palette':
      return <Palette actions={actions} onClose={closeDialog} />;
    case 'classCode':
      // In a class, Classroom shows the join code instead.
      return pageState.getState().hasClass ? null : <ClassCode onClose={closeDialog} />;
    case 'handout':
      return <HandoutDialog onClose={closeDialog} />;
    case 'lessonEditor':
      return <LessonEditor narrow={isNarrow} onClose={closeDialog} />;
    case 'files':
      return <FilesDialog />;
    case 'import':
      return <ImportDialog />;
    case 'homework':
      return <HomeworkDialog />;
    case 'drill':
      return <DrillDialog />;
    case 'class':
    case null:
      return null;
  }
}
