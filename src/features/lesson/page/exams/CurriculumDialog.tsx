import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Glyph, Icon, IconButton, Tabs } from '../../../../app/ui/index.ts';
import { tasksOf } from '../../logic/graded/tasks.ts';
import { findEntry } from '../course/catalog.ts';
import { loadLesson, textIn, type LoadedLesson } from '../course/load.ts';
import { titleOf } from '../graded/blocks.tsx';
import { progress } from '../progress/progress.ts';
import { curricula, lessonsFor, limited, type Competency } from './curricula.ts';
import { exams, type ExamEntry } from './exams.ts';
import { curriculumPlace } from './open-curriculum.ts';
import './curriculum.css';

const OFFICIAL_CURRICULA = 'https://github.com/cncf/curriculum';

/** Each competency of a certification, with its lessons, its tasks and what can't be practiced here. */
export function CurriculumDialog({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('curriculum');
  const { name } = useStore(curriculumPlace);
  return (
    <Dialog open wide className="curriculum" title={t('title')} text={t('introduction')} onClose={onClose}>
      <IconButton className="dialog__close" label={useTexts('shell').t('close')} onClick={onClose}>
        <Icon name="close" />
      </IconButton>
      <Tabs
        label={t('exam')}
        value={name}
        onChange={(other) => curriculumPlace.setState({ name: other }, true)}
        tabs={exams.map((one) => ({ id: one.name, label: one.name.toUpperCase() }))}
      >
        <Curriculum key={name} exam={exams.find((one) => one.name === name)!} onClose={onClose} />
      </Tabs>
    </Dialog>
  );
}

function Curriculum({ exam, onClose }: { readonly exam: ExamEntry; readonly onClose: () => void }) {
  const { t } = useTexts('curriculum');
  const { t: tGraded } = useTexts('graded');
  const language = useLanguage();
  const [lesson, setLesson] = useState<LoadedLesson | 'failed'>();
  useEffect(() => {
    const loading = loadLesson(exam.id).catch(() => undefined);
    void loading.then((loaded) => setLesson(loaded ?? 'failed'));
  }, [exam]);
  useEffect(() => document.getElementById(curriculumPlace.getState().leftAt ?? '')?.focus(), [lesson]);
  if (typeof lesson !== 'object') return <p role="status">{lesson ? tGraded('notLoaded') : t('loading')}</p>;
  return (
    <>
      <p>
        <a className="link" href={`#exam=${exam.name}`}>
          {exam.title[language]}
        </a>
        : {exam.summary[language]}
      </p>
      {Object.entries(curricula[exam.name]!).map(([domain, { percent, competencies }]) => (
        <section key={domain}>
          <h3>
            {textIn(lesson, language).domains![domain]} <small>{t('share', { percent })}</small>
          </h3>
          {competencies.map((competency) => (
            <CompetencyRow key={competency} {...{ competency, exam, lesson, onClose }} />
          ))}
        </section>
      ))}
      <p className="soft">
        {tGraded('notAffiliated')}{' '}
        <a className="link" href={OFFICIAL_CURRICULA} target="_blank" rel="noopener noreferrer">
          {t('source')}
        </a>
      </p>
    </>
  );
}

interface RowProps {
  readonly competency: Competency;
  readonly exam: ExamEntry;
  readonly lesson: LoadedLesson;
  readonly onClose: () => void;
}

function CompetencyRow({ competency, exam, lesson, onClose }: RowProps) {
  const { t } = useTexts('curriculum');
  const { t: tLesson } = useTexts('lesson');
  const language = useLanguage();
  const { finished } = useStore(progress());
  const limit = limited.find((one) => one === competency);
  const link = (href: string, title: string, isLesson: boolean) => {
    const id = `${competency}${href}`;
    // A task's page closes the dialog itself, and returns to it.
    const leave = (): void => (curriculumPlace.setState({ leftAt: id }), void (isLesson && onClose()));
    return (
      <a className="link" id={id} href={href} onClick={leave}>
        {title}
      </a>
    );
  };
  const lessons = lessonsFor[competency].map((id) => {
    const { chapter, title } = findEntry(id)!;
    const name = chapter === 'challenges' ? tLesson('course.challenge', { title: title[language] }) : title[language];
    return (
      <li key={id}>
        {link(`#lesson=${id}`, name, true)}
        {finished[id] && (
          <span role="img" className="curriculum__done" aria-label={tLesson('course.completed')}>
            <Glyph tone="ok" />
          </span>
        )}
      </li>
    );
  });
  const tasks = tasksOf(lesson)
    .filter(({ step }) => step.competencies?.includes(competency))
    .map((task) => (
      <li key={task.at}>{link(`#exam=${exam.name}/${task.step.id}`, titleOf(lesson, task, language), false)}</li>
    ));
  return (
    <div className="curriculum__row" role="group" aria-label={t(`competencies.${competency}`)}>
      <h4>{t(`competencies.${competency}`)}</h4>
      <Links label={t('lessons')} none={t('noLesson')} items={lessons} />
      <Links label={t('tasks')} none={t('noTask')} items={tasks} />
      {limit && (
        <p className="curriculum__limit">
          <b>{t('limit')}:</b> <Text text={t(`limits.${limit}`)} />
        </p>
      )}
    </div>
  );
}

function Links({ label, none, items }: { readonly label: string; readonly none: string; readonly items: ReactNode[] }) {
  return (
    <div>
      <small>{items.length > 0 ? label : none}</small>
      {items.length > 0 && <ul aria-label={label}>{items}</ul>}
    </div>
  );
}
