import { useEffect, useState } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button } from '../../../app/ui/index.ts';
import type { LessonFiles } from '../../lesson/page/editor/index.ts';
import { builtInVersion } from './built-in.ts';
import type { Entry } from './grader.ts';
import { chooseOriginal } from './original.ts';

/** Offers the version of a built-in lesson that hand-ins were made with. Only the teacher may change the original. */
export function OtherVersion({ entries }: { readonly entries: readonly Entry[] }) {
  const others = entries.flatMap(({ problem, handIn }) => (problem?.reason === 'otherRevision' && handIn) || []);
  const byRevision = new Map(others.map(({ revision, lesson }) => [revision, lesson]));
  return [...byRevision].map(([revision, id]) => <Offer key={`${id}@${revision}`} id={id} revision={revision} />);
}

function Offer({ id, revision }: { readonly id: string; readonly revision: string }) {
  const { t } = useTexts('homework');
  const [files, setFiles] = useState<LessonFiles>();
  // After a failed download, the rows still ask for the file that was handed out.
  useEffect(() => void builtInVersion(id, revision).then(setFiles, () => undefined), [id, revision]);
  if (!files) return null;
  return (
    <div className="homework__row">
      <p>{t('grade.otherVersion')}</p>
      <Button look="primary" onClick={() => chooseOriginal(files)}>
        {t('grade.useVersion')}
      </Button>
    </div>
  );
}
