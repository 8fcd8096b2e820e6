import { useId, useState, type FormEvent } from 'react';
import { cleanName, MAX_NAME_LENGTH } from '../../lesson/logic/index.ts';
import { startedWork } from './kept-homework.ts';
import { type LoadedLesson, textIn } from '../../lesson/page/index.ts';
import { translate, useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { canSaveWork } from '../../../app/state/storage/stored-work.ts';
import { Button } from '../../../app/ui/index.ts';
import type { LessonFiles } from '../../lesson/page/editor/index.ts';
import { Frame } from './Frame.tsx';
import { openHomework } from './open.ts';
import { startHomework } from './work.ts';

/** Call this when the dialog is closed, because the link is no longer in the address bar. */
export function offerAgain(title: string, lesson: LoadedLesson, files: LessonFiles): void {
  const action = { label: 'open', run: () => openHomework({ view: 'start', lesson, files }) } as const;
  const message = translate('homework')('start.titled', { title });
  store().tell({ tone: 'info', key: 'refused', params: { message }, action });
}

/** What a homework link opens: it asks for the student's name, or offers the work that this browser has. */
export function Start({ lesson, files }: { readonly lesson: LoadedLesson; readonly files: LessonFiles }) {
  const { t } = useTexts('homework');
  const { title, summary } = textIn(lesson, useLanguage());
  const id = useId();
  const [started] = useState(() => startedWork(lesson));
  const [name, setName] = useState('');
  const [isMissing, setMissing] = useState(false);
  const start = (chosen: string): void => {
    navigate({ dialog: null });
    startHomework(lesson, files, chosen);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (cleanName(name) === '') setMissing(true);
    else start(cleanName(name));
  };
  return (
    <Frame title={t('start.titled', { title })} onClose={() => offerAgain(title, lesson, files)}>
      <p>{summary}</p>
      {started.map((work, index) => (
        <Button key={work.name} look={index === 0 ? 'primary' : 'plain'} onClick={() => start(work.name)}>
          {t('start.continue', { name: work.name })}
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
