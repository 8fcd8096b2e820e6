import { useEffect, useState } from 'react';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { referenceOf } from '../logic/homework-file.ts';
import { type Assigned, readAssigned, titleOf } from './assigned.ts';
import type { Entry } from './grader.ts';
import { filesInHomeworkLink, homeworkLink } from './homework-link.ts';
import { assign } from './original.ts';

/** The most offers. Hand-ins can name any number of sets. */
const MAX_OFFERS = 3;

interface OtherHomeworkProps {
  readonly entries: readonly Entry[];
  readonly hasOriginal: boolean;
}

/** Offers the built-in lessons, in their version, that hand-ins were made with. Only the teacher may change the original. */
export function OtherHomework({ entries, hasOriginal }: OtherHomeworkProps) {
  const offers = new Map<string, boolean>();
  for (const { problem, handIn, set } of entries) {
    const isOtherVersion = problem?.reason === 'otherRevision';
    if (!handIn || (hasOriginal && !isOtherVersion && problem?.reason !== 'otherLesson')) continue;
    const references = set?.lessons ?? [referenceOf({ id: handIn.lesson, revision: handIn.revision })];
    // Anything else in a link would be a lesson's text, which must not come from a student.
    if (references.every((one) => /^[\w-]+\.\w+$/.test(one)))
      offers.set(homeworkLink(set?.title ?? '', references), isOtherVersion);
  }
  return [...offers]
    .slice(0, MAX_OFFERS)
    .map(([link, isOtherVersion]) => <Offer key={link} {...{ link, isOtherVersion }} />);
}

function Offer({ link, isOtherVersion }: { readonly link: string; readonly isOtherVersion: boolean }) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const [assigned, setAssigned] = useState<Assigned>();
  // After a failed download, the rows still ask for the file that was handed out.
  useEffect(
    () =>
      void filesInHomeworkLink(link)
        .then(readAssigned)
        .then(setAssigned, () => undefined),
    [link],
  );
  if (!assigned) return null;
  return (
    <div className="homework__row">
      <p>
        {isOtherVersion
          ? t('grade.otherVersion')
          : t('grade.otherHomework', { title: titleOf(assigned, language), count: assigned.lessons.length })}
      </p>
      <Button look="primary" onClick={() => assign(assigned)}>
        {t(isOtherVersion ? 'grade.useVersion' : 'grade.useHomework')}
      </Button>
    </div>
  );
}
