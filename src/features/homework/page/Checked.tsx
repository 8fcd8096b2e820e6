import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { setPage } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { inFile, isError, Problems, replaceDrafts, reviewFiles, usePlay } from '../../lesson/page/editor/index.ts';
import { builtInSource, seemsBuiltIn } from './built-in.ts';
import type { Original } from './original.ts';

/** Each student's name gives other generated names, so the lesson is played as someone's homework. */
const STUDENT = 'Student';

/** Whether the text is built in, and so is known to work. Undefined while that is being looked up. */
function useIsBuiltIn(original: Original): boolean | undefined {
  const [known, setKnown] = useState<{ readonly source: string; readonly isBuiltIn: boolean }>();
  const { source } = original.files;
  useEffect(() => {
    let isCurrent = true;
    const compare = (builtIn?: string): void => void (isCurrent && setKnown({ source, isBuiltIn: builtIn === source }));
    if (seemsBuiltIn(original)) builtInSource(original).then(compare, () => compare());
    return () => void (isCurrent = false);
  }, [source, original]);
  return !seemsBuiltIn(original) ? false : known?.source === source ? known.isBuiltIn : undefined;
}

/** Shows its children once the lesson has been played to its end, and otherwise says why it can't be handed out. */
export function Checked({ original, children }: { readonly original: Original; readonly children: ReactNode }) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const { files, lesson } = original;
  const isBuiltIn = useIsBuiltIn(original);
  const reviewed = useMemo(() => reviewFiles(files, { lesson, problems: [] }, language), [files, lesson, language]);
  const play = usePlay(isBuiltIn === false && !reviewed.some(isError) ? files.source : undefined, { student: STUDENT });
  const [forced, setForced] = useState<Original>();
  const findings = [...reviewed, ...inFile('source', play.state === 'played' ? play.findings : [])];
  const errors = findings.filter(isError);
  const problems = <Problems findings={findings} play={play} steps={lesson.steps.length} />;
  if (isBuiltIn === undefined) return null;
  if (isBuiltIn || forced === original) return children;
  if (errors.length === 0 && play.state === 'playing') return problems;
  if (errors.length === 0 && play.state === 'played')
    return (
      <>
        {findings.length > 0 && problems}
        {children}
      </>
    );
  const maySolve = errors.every((finding) => finding.maySolve);
  const edit = (): void => (replaceDrafts(files, 'file'), setPage({ dialog: 'lessonEditor' }));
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
