import { useId, useState, type FormEvent } from 'react';
import { cleanName, MAX_NAME_LENGTH } from '../../lesson/logic/index.ts';
import { namesIn } from './assigned-work.ts';
import { textIn } from '../../lesson/page/index.ts';
import { translate, useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { canSaveWork } from '../../../app/state/storage/stored-work.ts';
import { Button } from '../../../app/ui/index.ts';
import { type Assigned, isSet, titleOf } from './assigned.ts';
import { Frame } from './Frame.tsx';
import { LessonList } from './LessonList.tsx';
import { openHomework, removeHomeworkLink } from './open.ts';
import { startHomework } from './work.ts';

/** Call this when the dialog is closed. It replaces the link in the address bar with a notice. */
export function offerAgain(assigned: Assigned): void {
  removeHomeworkLink();
  const action = { label: 'open', run: () => openHomework({ view: 'start', assigned }) } as const;
  const message = translate('homework')('start.titled', {
    title: titleOf(assigned, store().settings.getState().language),
  });
  store().tell({ tone: 'info', key: 'refused', params: { message }, action });
}

/** What a homework link opens: it asks for the student's name, or offers the work that this browser has. */
export function Start({ assigned }: { readonly assigned: Assigned }) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const first = assigned.lessons[0]!;
  const id = useId();
  const set = isSet(assigned) ? assigned : undefined;
  const [started] = useState(() => [...new Set(assigned.lessons.flatMap(({ lesson }) => namesIn(lesson, set)))]);
  const [name, setName] = useState('');
  const [isMissing, setMissing] = useState(false);
  const start = (chosen: string): void => {
    removeHomeworkLink();
    if (set && started.includes(chosen)) return openHomework({ view: 'set', assigned, name: chosen });
    navigate({ dialog: null });
    startHomework(first.lesson, first.files, chosen, set);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (cleanName(name) === '') setMissing(true);
    else start(cleanName(name));
  };
  return (
    <Frame title={t('start.titled', { title: titleOf(assigned, language) })} onClose={() => offerAgain(assigned)}>
      {isSet(assigned) ? <LessonList assigned={assigned} /> : <p>{textIn(first.lesson, language).summary}</p>}
      {started.map((student, index) => (
        <Button key={student} look={index === 0 ? 'primary' : 'plain'} onClick={() => start(student)}>
          {t('start.continue', { name: student })}
        </Button>
      ))}
      <form className="homework__stack" onSubmit={submit}>
        <label htmlFor={id}>{t(started.length > 0 ? 'start.otherName' : 'start.name')}</label>
        <div className="homework__row">
          <input
            {...{ id, value: name, maxLength: MAX_NAME_LENGTH, autoComplete: 'name' }}
            aria-invalid={isMissing}
            aria-describedby={`${id}-note`}
            onChange={({ target }) => (setName(target.value), setMissing(false))}
          />
          <Button type="submit" look={started.length > 0 ? 'plain' : 'primary'}>
            {t('start.start')}
          </Button>
        </div>
        <p className="homework__error" role="alert">
          {isMissing && t('start.missing')}
        </p>
        <p id={`${id}-note`} className="homework__note">
          {t('start.note')} {t(canSaveWork() ? 'start.saved' : 'work.notSaved')}
        </p>
      </form>
    </Frame>
  );
}
