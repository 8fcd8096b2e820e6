import { useMemo, useState, type FormEvent } from 'react';
import { useStore } from 'zustand';
import { exportFile } from '../../../app/export/exports.ts';
import { confirmedGrade } from '../logic/result.ts';
import { gradebooks, gradesCsv, gradeWarnings } from '../logic/gradebook.ts';
import { isForOtherSet } from '../logic/set-report.ts';
import { studentsIn } from '../logic/students.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import { FileButton } from '../../../app/ui/FileButton.tsx';
import { fileNameOf, isSet, lessonsOf, titleOf } from './assigned.ts';
import { canRetry, isWaiting, type Entry } from './grader.ts';
import { original } from './original.ts';
import { OtherHomework } from './OtherHomework.tsx';
import { grader } from './page-grader.ts';
import { byName, Results } from './Results.tsx';
import { SetResults } from './SetResults.tsx';
import type { TeacherInput } from './useTeacherInput.ts';

/** Takes hand-ins, and shows the progress of grading and its results. */
export function Grading({ input }: { readonly input: TeacherInput }) {
  const { t } = useTexts('homework');
  const entries = useStore(grader.state, (state) => state.entries);
  const chosen = useStore(original)?.lessons;
  const lessons = useMemo(() => chosen?.map(({ lesson }) => lesson) ?? [], [chosen]);
  const [links, setLinks] = useState('');
  const [undo, setUndo] = useState<() => void>();
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    input.addLinks(links);
    setLinks('');
  };
  const clear = (): void => {
    const restore = grader.clear();
    setUndo(() => restore);
  };
  return (
    <div className="homework__stack">
      <form className="homework__stack homework__drop" onSubmit={submit}>
        <p>{t(chosen ? 'grade.drop' : 'grade.dropWithLesson')}</p>
        <div className="homework__row">
          <FileButton label={t('grade.files')} onFiles={input.addFiles} />
          <FileButton label={t('grade.folder')} folder onFiles={input.addFiles} />
          <input
            aria-label={t('grade.paste')}
            placeholder={t('grade.paste')}
            value={links}
            onChange={({ target }) => setLinks(target.value)}
          />
          {links !== '' && <Button type="submit">{t('grade.add')}</Button>}
        </div>
      </form>
      {entries.length > 0 && <Toolbar entries={entries} onClear={clear} />}
      <OtherHomework entries={entries} hasOriginal={!!chosen} />
      {entries.length > 0 &&
        (lessons.length > 1 ? (
          <SetResults entries={entries} lessons={lessons} />
        ) : (
          <Results entries={entries} lesson={lessons[0]} />
        ))}
      {entries.length === 0 && undo && (
        <div className="homework__row">
          <Button autoFocus onClick={() => (undo(), setUndo(undefined))}>
            {t('grade.undoClear')}
          </Button>
        </div>
      )}
      <p className="homework__note">{t('grade.note')}</p>
    </div>
  );
}

function Toolbar({ entries, onClear }: { readonly entries: readonly Entry[]; readonly onClear: () => void }) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const assigned = useStore(original);
  const lesson = assigned?.lessons[0]!.lesson;
  const isCanceled = useStore(grader.state, (state) => state.isCanceled);
  const total = entries.length;
  const done = entries.filter((entry) => !isWaiting(entry)).length;
  const own = entries.filter((entry) => !isForOtherSet(lessonsOf(assigned), entry));
  const graded = own.filter(confirmedGrade);
  const count = studentsIn(own).filter(({ rows }) => rows.some(confirmedGrade)).length;
  const phase = !lesson ? 'noLesson' : done === total ? 'done' : isCanceled ? 'canceled' : 'running';
  const [format, setFormat] = useState('');
  const gradebook = gradebooks.find((name) => lesson?.graded && name === format);
  const warnings = phase === 'done' ? gradeWarnings(byName(entries), language, gradebook) : [];
  const download = (): void => {
    const csv = gradesCsv(lessonsOf(assigned), byName(entries), language, gradebook);
    void exportFile(`${fileNameOf(titleOf(assigned!, language), gradebook ?? 'grades')}.csv`, csv);
  };
  return (
    <div className="homework__row">
      <p role="status">
        <b>
          {phase === 'done' && isSet(assigned!)
            ? t('grade.students', { count })
            : t(`grade.status.${phase}`, { done, total, graded: graded.length })}
        </b>
      </p>
      {phase === 'running' && <progress max={total} value={done} aria-label={t('grade.progress')} />}
      {phase === 'running' && <Button onClick={() => grader.cancel()}>{t('grade.cancel')}</Button>}
      {(phase === 'canceled' || (phase === 'done' && entries.some(canRetry))) && (
        <Button onClick={() => grader.retry()}>{t(phase === 'done' ? 'grade.retry' : 'grade.resume')}</Button>
      )}
      <Button onClick={onClear}>{t('grade.clear')}</Button>
      {lesson?.graded && (
        <select
          className="homework__format"
          aria-label={t('grade.format')}
          value={format}
          onChange={({ target }) => setFormat(target.value)}
        >
          <option value="">{t('grade.spreadsheet')}</option>
          {gradebooks.map((name) => (
            <option key={name} value={name}>
              {t('grade.gradebook', { name: name[0]!.toUpperCase() + name.slice(1) })}
            </option>
          ))}
        </select>
      )}
      <Button look="primary" disabled={phase !== 'done'} onClick={download}>
        <Icon name="download" />
        {t('grade.csv')}
      </Button>
      {warnings.length > 0 && (
        <div className="homework__error" role="alert">
          {warnings.join('\n')}
        </div>
      )}
    </div>
  );
}
