import { useEffect, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { exportFile } from '../../../app/export/exports.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import { studentsCopy } from '../../lesson/logic/index.ts';
import { linkedText } from '../../lesson/page/editor/index.ts';
import { isOnlyHere, roomAddress } from '../../../app/ui/page-address.ts';
import { serverTag } from '../../../app/ui/server-tags.ts';
import { QrCode } from '../../share/page/QrCode.tsx';
import { choiceOf } from '../logic/exam-homework.ts';
import { homeworkFileText, MAX_TITLE_LENGTH, referenceOf } from '../logic/homework-file.ts';
import { type Assigned, fileNameOf, isSet, type Original, titleOf } from './assigned.ts';
import { useAreBuiltIn } from './built-in.ts';
import { Checked } from './Checked.tsx';
import { CopyLink, LONG_LINK } from './CopyLink.tsx';
import { homeworkLink } from './homework-link.ts';
import { handOuts } from './open.ts';
import { assign, original } from './original.ts';

/** A QR code of a longer link is too fine to scan from a projector. */
const SCANNABLE_LINK = 600;
const NO_LESSONS: readonly Original[] = [];

/** The link or file for the students, and the original for the teacher to keep. */
export function HandOut() {
  const assigned = useStore(original);
  const areBuiltIn = useAreBuiltIn(assigned?.lessons ?? NO_LESSONS);
  if (!assigned || !areBuiltIn) return null;
  // A built-in text is known to work. The others are checked one after another.
  const checked = assigned.lessons
    .filter((_, at) => !areBuiltIn[at])
    .reduceRight<ReactNode>(
      (children, one) => (
        <Checked original={one} isInSet={isSet(assigned)}>
          {children}
        </Checked>
      ),
      <Steps assigned={assigned} areBuiltIn={areBuiltIn} />,
    );
  return <div className="homework__stack">{checked}</div>;
}

interface StepsProps {
  readonly assigned: Assigned;
  readonly areBuiltIn: readonly boolean[];
}

/** What students get. `content` is the part of it that the teacher wrote, as built-in Secrets are made up and public. */
function handOutOf({ title, lessons }: Assigned, areBuiltIn: readonly boolean[]) {
  const sent = lessons.map(({ lesson, files }) => (lesson.graded ? studentsCopy(lesson, files) : files));
  const linked = lessons.map(({ lesson }, at) => (areBuiltIn[at] && !lesson.graded ? referenceOf(lesson) : sent[at]!));
  const texts = lessons.map(({ lesson }, at) => (areBuiltIn[at] ? lesson.text.title : linkedText(sent[at]!)));
  return {
    link: roomAddress() + homeworkLink(title, linked),
    file: homeworkFileText({ title, lessons: sent }),
    content: [title, ...texts].join('\n'),
  };
}

function Steps({ assigned, areBuiltIn }: StepsProps) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const { link, file, content } = useMemo(() => handOutOf(assigned, areBuiltIn), [assigned, areBuiltIn]);
  useEffect(() => handOuts.setState((count) => count + 1), []);
  const first = assigned.lessons[0]!;
  const name = fileNameOf(titleOf(assigned, language));
  const isLong = link.length > LONG_LINK;
  const isLocal = isOnlyHere() || serverTag('served') !== undefined;
  const copy = <CopyLink link={link} content={content} label={t('handOut.link')} primary={!isLong} />;
  return (
    <>
      {isSet(assigned) && (
        <label className="homework__row">
          {t('tasks.name')}
          <input
            value={assigned.title}
            placeholder={titleOf(assigned, language)}
            maxLength={MAX_TITLE_LENGTH}
            onChange={({ target }) => assign({ ...assigned, title: target.value })}
          />
        </label>
      )}
      <p>
        {t(isLong ? 'handOut.sendFile' : 'handOut.sendLink')}{' '}
        {t(isSet(assigned) ? 'handOut.doSet' : first.lesson.graded ? 'handOut.doTasks' : 'handOut.doLesson')}
      </p>
      {!isLong && copy}
      <div className="homework__row">
        <Button
          look={isLong ? 'primary' : 'plain'}
          onClick={() => void exportFile(`${name}-homework.json`, file, [content])}
        >
          <Icon name="download" />
          {t('handOut.file')}
        </Button>
        <p className="homework__note">{t('handOut.openFile')}</p>
      </div>
      {isLong && <p className="homework__note">{t('handOut.long')}</p>}
      {isLong && copy}
      {isLocal && <p className="homework__note">{t('handOut.onlyHere')}</p>}
      {!isLocal && link.length <= SCANNABLE_LINK && (
        <details
          className="homework__code"
          onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
        >
          <summary>{t('handOut.code')}</summary>
          <QrCode text={link} label={t('handOut.link')} tooLong="" />
        </details>
      )}
      <p>{t(isSet(assigned) ? 'handOut.keepSet' : 'handOut.keep')}</p>
      {!isSet(assigned) && <Downloads {...first} name={name} isBuiltIn={areBuiltIn[0]!} />}
      <p>{t('handOut.grade')}</p>
      <p className="homework__note">{t(solutionsNote(first))}</p>
    </>
  );
}

function Downloads({
  files,
  lesson,
  name,
  isBuiltIn,
}: Original & { readonly name: string; readonly isBuiltIn: boolean }) {
  const { t } = useTexts('homework');
  const translated = lesson.translation?.language;
  const download = (file: string, text: string): void =>
    void exportFile(file, text, [isBuiltIn ? lesson.text.title : text]);
  return (
    <div className="homework__row">
      <Button onClick={() => download(`${name}.md`, files.source)}>
        <Icon name="download" />
        {t('handOut.download')}
      </Button>
      {lesson.graded && translated && (
        <Button onClick={() => download(`${name}.${translated}.md`, files.translation)}>
          <Icon name="download" />
          {t(`handOut.translation.${translated}`)}
        </Button>
      )}
    </div>
  );
}

function solutionsNote(chosen: Original) {
  const { graded } = chosen.lesson;
  if (!graded) return 'handOut.solutions';
  if (choiceOf(chosen)) return 'tasks.public';
  return graded.solutions && !graded.exam ? 'handOut.noHidden' : 'handOut.noAnswers';
}
