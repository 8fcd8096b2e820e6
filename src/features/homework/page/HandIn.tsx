import { useMemo, useState } from 'react';
import { exportFile } from '../../../app/export/exports.ts';
import {
  handInLink,
  handInOf,
  type HandInSet,
  handInText,
  type HandIn as HandInFile,
  type Work,
} from '../logic/hand-in.ts';
import { passedSteps, type Violation } from '../logic/means.ts';
import { isFull, type LessonScore, scoreOf } from '../logic/score.ts';
import type { Lesson } from '../../lesson/logic/index.ts';
import { translate, useTexts } from '../../../app/i18n/index.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import { pageAddress } from '../../../app/ui/page-address.ts';
import { fileNameOf } from './assigned.ts';
import { CopyLink, LONG_LINK } from './CopyLink.tsx';
import { Frame } from './Frame.tsx';
import { browserId } from './random-id.ts';
import { violationText } from './violation.ts';

interface HandInProps {
  readonly lesson: Lesson;
  readonly work: Work;
  readonly violation: Violation | undefined;
}

/** Such as "1 of 2 tasks solved, 3 of 3 questions right". It leaves out what a lesson doesn't have. */
export const scoreText = (score: Omit<LessonScore, 'steps'>): string =>
  (['tasks', 'answers'] as const)
    .filter((kind) => score[kind].total > 0)
    .map((kind) => translate('homework')(`score.${kind}`, { passed: score[kind].passed, count: score[kind].total }))
    .join(', ');

/** Gives the student their work so far as a file or a link. */
export function HandIn({ lesson, work, violation }: HandInProps) {
  const { t } = useTexts('homework');
  const handIn = useMemo(() => handInOf(lesson, work), [lesson, work]);
  const score = scoreOf(lesson, passedSteps(lesson, work.visits, violation), work.answers);
  return (
    <Frame title={t('handIn.title')}>
      <p>
        <b>
          <bdi>{work.name}</bdi>: {scoreText(score) || t('handIn.steps', { ...score.steps })}
        </b>
      </p>
      {!isFull(score.steps) && <p>{t('handIn.unfinished')}</p>}
      {violation && <p className="homework__error">{violationText(violation)}</p>}
      <Send handIn={handIn} title={lesson.text.title} name={work.name} />
    </Frame>
  );
}

interface SendProps {
  readonly handIn: HandInFile | HandInSet;
  /** The homework's title and the student's name, which name the file. */
  readonly title: string;
  readonly name: string;
}

/** Offers a hand-in as a file and as a link, with today's date. */
export function Send({ handIn: undated, title, name }: SendProps) {
  const { t } = useTexts('homework');
  const handIn = useMemo(() => ({ ...undated, date: new Date().toISOString(), browserId: browserId() }), [undated]);
  const link = useMemo(() => pageAddress() + handInLink(handIn), [handIn]);
  // Without the seed, so that Secrets that the lesson itself created don't count.
  const commands = useMemo(() => {
    const all = 'handIns' in handIn ? (handIn.handIns as readonly HandInFile[]) : [handIn];
    return JSON.stringify(all.map((one) => one.tasks ?? one.commands));
  }, [handIn]);
  const [isSaved, setSaved] = useState(false);
  const file = `${fileNameOf(title, name)}.json`;
  return (
    <>
      <p>{t('handIn.send')}</p>
      <div className="homework__row">
        <Button look="primary" onClick={() => void exportFile(file, handInText(handIn), [commands]).then(setSaved)}>
          <Icon name="download" />
          {t('handIn.download')}
        </Button>
        <p className="homework__note" role="status">
          {isSaved && t('handIn.downloaded', { file })}
        </p>
      </div>
      {link.length > LONG_LINK ? (
        <p>{t('handIn.tooLong')}</p>
      ) : (
        <CopyLink link={link} content={commands} label={t('handIn.link')} />
      )}
      <p className="homework__note">{t('handIn.contents')}</p>
    </>
  );
}
