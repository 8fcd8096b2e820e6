import { useMemo } from 'react';
import { useStore } from 'zustand';
import { exportFile } from '../../../app/export/exports.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import { studentsCopy } from '../../lesson/logic/index.ts';
import { lessonLink, linkedText } from '../../lesson/page/editor/index.ts';
import { isOnlyHere, roomAddress } from '../../../app/ui/page-address.ts';
import { serverTag } from '../../../app/ui/server-tags.ts';
import { choiceOf } from '../logic/exam-homework.ts';
import { useIsBuiltIn } from './built-in.ts';
import { Checked } from './Checked.tsx';
import { CopyLink, LONG_LINK } from './CopyLink.tsx';
import { homeworkFileText } from './homework-file.ts';
import { original, type Original } from './original.ts';

/** The link or file for the students, and the original for the teacher to keep. */
export function HandOut() {
  const chosen = useStore(original);
  const isBuiltIn = useIsBuiltIn(chosen);
  return (
    <div className="homework__stack">
      {chosen && (
        <Checked original={chosen} isBuiltIn={isBuiltIn}>
          <Steps {...chosen} isBuiltIn={isBuiltIn === true} />
        </Checked>
      )}
    </div>
  );
}

function Steps({ files, lesson, isBuiltIn }: Original & { readonly isBuiltIn: boolean }) {
  const { t } = useTexts('homework');
  const sent = useMemo(() => (lesson.graded ? studentsCopy(lesson, files) : files), [lesson, files]);
  const link = useMemo(() => roomAddress() + lessonLink(sent, '#homework='), [sent]);
  const translated = lesson.translation?.language;
  // The Secrets in built-in text are made up and public, so only what the teacher wrote needs a warning.
  const ownPart = (text: string): string => (isBuiltIn ? lesson.text.title : text);
  const download = (name: string, text: string): void => void exportFile(name, text, [ownPart(text)]);
  const content = ownPart(linkedText(sent));
  const isLong = link.length > LONG_LINK;
  const saveForStudents = (): void => void exportFile(`${lesson.id}-homework.json`, homeworkFileText(sent), [content]);
  const isLocal = isOnlyHere() || serverTag('served') !== undefined;
  const copy = <CopyLink link={link} content={content} label={t('handOut.link')} primary={!isLong} />;
  return (
    <>
      <p>
        {t(isLong ? 'handOut.sendFile' : 'handOut.sendLink')}{' '}
        {t(lesson.graded ? 'handOut.doTasks' : 'handOut.doLesson')}
      </p>
      {!isLong && copy}
      <div className="homework__row">
        <Button look={isLong ? 'primary' : 'plain'} onClick={saveForStudents}>
          <Icon name="download" />
          {t('handOut.file')}
        </Button>
        <p className="homework__note">{t('handOut.openFile')}</p>
      </div>
      {isLong && <p className="homework__note">{t('handOut.long')}</p>}
      {isLong && copy}
      {isLocal && <p className="homework__note">{t('handOut.onlyHere')}</p>}
      <p>{t('handOut.keep')}</p>
      <div className="homework__row">
        <Button onClick={() => download(`${lesson.id}.md`, files.source)}>
          <Icon name="download" />
          {t('handOut.download')}
        </Button>
        {lesson.graded && translated && (
          <Button onClick={() => download(`${lesson.id}.${translated}.md`, files.translation)}>
            <Icon name="download" />
            {t(`handOut.translation.${translated}`)}
          </Button>
        )}
      </div>
      <p>{t('handOut.grade')}</p>
      <p className="homework__note">{t(solutionsNote({ files, lesson }))}</p>
    </>
  );
}

function solutionsNote(chosen: Original) {
  const { graded } = chosen.lesson;
  if (!graded) return 'handOut.solutions';
  if (choiceOf(chosen)) return 'tasks.public';
  return graded.solutions && !graded.exam ? 'handOut.noHidden' : 'handOut.noAnswers';
}
