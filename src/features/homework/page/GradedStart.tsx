import { useId, useState, type FormEvent } from 'react';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { canSaveWork } from '../../../app/state/storage/stored-work.ts';
import { Button } from '../../../app/ui/index.ts';
import { cleanName, MAX_NAME_LENGTH } from '../../lesson/logic/index.ts';
import { textIn } from '../../lesson/page/index.ts';
import { attemptsStartingWith, openAttempt, type Student } from '../../lesson/page/graded/index.ts';
import { MAX_ID_LENGTH, studentIdProblem } from '../logic/student-id.ts';
import type { Assigned } from './assigned.ts';
import { Frame } from './Frame.tsx';
import { homeworkKey } from './kept-homework.ts';
import { removeHomeworkLink } from './open.ts';
import { offerAgain } from './Start.tsx';

/** What the link of graded homework opens: it asks for the student's name and ID, or offers this browser's work. */
export function GradedStart({ assigned }: { readonly assigned: Assigned }) {
  const { lesson, files } = assigned.lessons[0]!;
  const { t } = useTexts('homework');
  const { title, summary } = textIn(lesson, useLanguage());
  const id = useId();
  const [started] = useState(() =>
    attemptsStartingWith(homeworkKey(lesson, '')).flatMap(({ student }) => student ?? []),
  );
  const [typed, setTyped] = useState<Student>({ name: '', id: '' });
  const [wrong, setWrong] = useState<keyof Student>();
  const start = (student: Student): void => {
    removeHomeworkLink();
    void openAttempt(homeworkKey(lesson, `${student.id}/${student.name}`), { lesson: files, student });
  };
  const typedId = typed.id.normalize('NFKC').trim();
  // `cleanName` would cut a long ID short.
  const idProblem = studentIdProblem(typedId.length > MAX_ID_LENGTH ? typedId : cleanName(typedId));
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const student = { name: cleanName(typed.name), id: cleanName(typedId) };
    if (student.name === '') setWrong('name');
    else if (idProblem) setWrong('id');
    else start(student);
  };
  const field = (name: keyof Student) => ({
    id: `${id}-${name}`,
    value: typed[name],
    'aria-invalid': wrong === name,
    onChange: ({ target }: { target: HTMLInputElement }) => (
      setTyped({ ...typed, [name]: target.value }),
      setWrong(undefined)
    ),
  });
  return (
    <Frame title={t('start.titled', { title })} onClose={() => offerAgain(assigned)}>
      <p>{summary}</p>
      {started.map((student, index) => (
        <Button
          key={`${student.id}/${student.name}`}
          look={index === 0 ? 'primary' : 'plain'}
          onClick={() => start(student)}
        >
          {t('start.continue', { name: `${student.name} (${student.id})` })}
        </Button>
      ))}
      <form className="homework__stack" onSubmit={submit}>
        <label htmlFor={`${id}-name`}>{t(started.length > 0 ? 'start.otherName' : 'start.name')}</label>
        <input {...field('name')} maxLength={MAX_NAME_LENGTH} autoComplete="name" />
        <label htmlFor={`${id}-id`}>{t('start.id')}</label>
        <div className="homework__row">
          <input {...field('id')} autoComplete="off" autoCapitalize="none" spellCheck={false} />
          <Button type="submit" look={started.length > 0 ? 'plain' : 'primary'}>
            {t('start.next')}
          </Button>
        </div>
        <p className="homework__error" role="alert">
          {wrong === 'name' && t('start.missing')}
          {wrong === 'id' &&
            idProblem &&
            t(`start.wrongId.${idProblem.rule}`, { character: idProblem.character ?? '', limit: MAX_ID_LENGTH })}
        </p>
        <p className="homework__note">
          {t('start.gradedNote')} {t(canSaveWork() ? 'start.saved' : 'work.notSaved')}
        </p>
      </form>
    </Frame>
  );
}
