import { GalleryVerticalEnd, Presentation } from 'lucide-react';
import { useState } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { closePane, openRail } from '../../../app/shell/column/panes.ts';
import { TeachSection } from '../../../app/shell/teach/TeachSection.tsx';
import { Button, enterFullScreen, leaveFullScreen } from '../../../app/ui/index.ts';
import { pickLesson } from '../../lesson/page/editor/index.ts';
import { LECTURE } from '../../lesson/page/index.ts';
import { present } from './actions.ts';
import { LessonDialog } from './LessonDialog.tsx';
import { presentLesson } from './present-lesson.ts';

async function startPresenting(key: string): Promise<void> {
  // Browsers allow full screen only right after a click, and the first slide can take longer.
  void enterFullScreen();
  if (!(await presentLesson(key))) return leaveFullScreen();
  closePane('rail');
  present();
}

async function browse(key: string): Promise<void> {
  if (await presentLesson(key)) openRail('slides');
}

/** The Teach panel's sections for the lecture, and for a lesson as slides. */
export function TeachSlides() {
  const [{ t }, { t: tLecture }] = [useTexts('teachSlides'), useTexts('lecture')];
  const [isChoosing, setChoosing] = useState(false);
  const actions = [
    { label: t('open'), run: browse },
    { label: t('present'), run: startPresenting },
  ];
  return (
    <>
      <TeachSection icon={<Presentation />} title={t('lecture')} text={tLecture('about')}>
        <Button look="primary" onClick={() => void startPresenting(LECTURE)}>
          {t('presentLecture')}
        </Button>
        <Button onClick={() => void browse(LECTURE)}>{t('browse')}</Button>
      </TeachSection>
      <TeachSection icon={<GalleryVerticalEnd />} title={t('lessons')} text={t('about')}>
        <Button aria-haspopup="dialog" onClick={() => setChoosing(true)}>
          {t('choose')}
        </Button>
        <Button onClick={() => pickLesson((key) => void browse(key))}>{t('file')}</Button>
      </TeachSection>
      {isChoosing && <LessonDialog actions={actions} onClose={() => setChoosing(false)} />}
    </>
  );
}
