import { useMemo, useState } from 'react';
import { exportFile } from '../../../app/export/exports.ts';
import { handInLink, handInOf, handInText, type HandIn as HandInFile, type Work } from '../logic/hand-in.ts';
import { passedSteps, type Violation } from '../logic/means.ts';
import type { Lesson } from '../../lesson/logic/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import { pageAddress } from '../../../app/ui/page-address.ts';
import { CopyLink, LONG_LINK } from './CopyLink.tsx';
import { Frame } from './Frame.tsx';
import { violationText } from './violation.ts';

interface HandInProps {
  readonly lesson: Lesson;
  readonly work: Work;
  readonly violation: Violation | undefined;
}

/** Gives the student their work so far as a file or a link. */
export function HandIn({ lesson, work, violation }: HandInProps) {
  const { t } = useTexts('homework');
  const handIn = useMemo(() => handInOf(lesson, work), [lesson, work]);
  const total = lesson.steps.length - 1;
  const passed = passedSteps(lesson, work.visits, violation);
  return (
    <Frame title={t('handIn.title')}>
      <p>
        <b>{t('handIn.progress', { name: work.name, passed, total })}</b> {passed < total && t('handIn.unfinished')}
      </p>
      {violation && <p className="homework__error">{violationText(violation)}</p>}
      <Send handIn={handIn} />
    </Frame>
  );
}

/** Offers a hand-in as a file and as a link. */
export function Send({ handIn }: { readonly handIn: HandInFile }) {
  const { t } = useTexts('homework');
  const link = useMemo(() => pageAddress() + handInLink(handIn), [handIn]);
  // Without the seed, so that Secrets that the lesson itself created don't count.
  const commands = useMemo(() => JSON.stringify(handIn.tasks ?? handIn.commands), [handIn]);
  const [isSaved, setSaved] = useState(false);
  const file = `${handIn.lesson}-${handIn.name.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')}.json`;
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
