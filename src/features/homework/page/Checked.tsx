import { useMemo, useState, type ReactNode } from 'react';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { navigate } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { inFile, isError, Problems, replaceDrafts, reviewFiles, usePlay } from '../../lesson/page/editor/index.ts';
import type { Original } from './assigned.ts';

/** Each student's name gives other generated names, so the lesson is played as someone's homework. */
const STUDENT = 'Student';

interface CheckedProps {
  readonly original: Original;
  /** Whether to say which lesson the problems are in. */
  readonly isInSet: boolean;
  readonly children: ReactNode;
}

/** Shows its children once the lesson has been played to its end, and otherwise says why it can't be handed out. */
export function Checked({ original, isInSet, children }: CheckedProps) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const { files, lesson } = original;
  const reviewed = useMemo(() => reviewFiles(files, { lesson, problems: [] }, language), [files, lesson, language]);
  const play = usePlay(reviewed.some(isError) ? undefined : files.source, { student: STUDENT });
  const [forced, setForced] = useState<Original>();
  const findings = [...reviewed, ...inFile('source', play.state === 'played' ? play.findings : [])];
  const errors = findings.filter(isError);
  const problems = (
    <>
      {isInSet && <b>{lesson.text.title}</b>}
      <Problems findings={findings} play={play} steps={lesson.steps.length} />
    </>
  );
  if (forced === original) return children;
  if (errors.length === 0 && play.state === 'playing') return problems;
  if (errors.length === 0 && play.state === 'played')
    return (
      <>
        {findings.length > 0 && problems}
        {children}
      </>
    );
  const maySolve = errors.every((finding) => finding.maySolve);
  const edit = (): void => (replaceDrafts(files, 'file'), navigate({ dialog: 'lessonEditor' }));
  return (
    <>
      <p>{t(maySolve ? 'handOut.unproven' : 'handOut.unsolvable')}</p>
      {problems}
      {!maySolve && play.state === 'played' && <p className="homework__note">{t('handOut.names')}</p>}
      <div className="homework__row">
        <Button look="primary" onClick={edit}>
          {t('handOut.edit')}
        </Button>
        {maySolve && <Button onClick={() => setForced(original)}>{t('handOut.anyway')}</Button>}
      </div>
    </>
  );
}
