// The parts of a task's review that need another run of its cluster.
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button } from '../../../../app/ui/index.ts';
import type { SavedText, TaskReply, TaskWork } from '../../logic/graded/attempt.ts';
import type { GradedTask } from '../../logic/graded/tasks.ts';
import type { Lesson } from '../../logic/lesson.ts';
import { TaskJobs } from './task-jobs.ts';

/** Wrapping would break a table's columns. */
const TABLE_HEADER = /^[A-Z]+ {2,}[A-Z]/;

interface DetailsProps {
  /** With the attempt's own seed. */
  readonly lesson: Lesson;
  readonly task: GradedTask;
}

/** `status` is shown until there is a reply. The component needs a new key for another task. */
function useDetails({ lesson, task }: DetailsProps, wants: 'diagnosis' | 'saved', work?: TaskWork) {
  const { t } = useTexts('graded');
  const [reply, setReply] = useState<TaskReply>();
  const [error, setError] = useState<Error>();
  useEffect(() => {
    if (reply || error) return undefined;
    const jobs = new TaskJobs(lesson);
    jobs.details(task.at, wants, work).then(setReply, setError);
    return () => jobs.close();
  }, [lesson, task.at, wants, work, reply, error]);
  const status = !reply && (
    <p className="guide__note">
      {error ? `${t(`${wants}.failed`)} ${error.message} ` : t(`${wants}.busy`)}
      {error && <Button onClick={() => setError(undefined)}>{t('tryAgain')}</Button>}
    </p>
  );
  return { ...reply, status };
}

/** The commands that show a task's cause, with what they print in this attempt's variant of it. */
export function Diagnosis(props: DetailsProps) {
  const { t } = useTexts('graded');
  const { diagnosis, status } = useDetails(props, 'diagnosis');
  const steps = diagnosis?.map(({ command, output }, index) => (
    <Listing key={index} name={`$ ${command}`} text={output} wraps={!TABLE_HEADER.test(output)} />
  ));
  return (
    <div className="graded-details">
      <h3 className="guide__heading">{t('diagnosis.title')}</h3>
      {status || <p className="guide__note">{t('diagnosis.note')}</p>}
      {steps}
      {steps && (
        <WideView label={t('diagnosis.enlarge')} title={t('diagnosis.title')}>
          <div className="graded-details">{steps}</div>
        </WideView>
      )}
    </div>
  );
}

/** What the student wrote. `answer` is the model answer, which a dialog shows beside it. */
export function SavedWork(props: DetailsProps & { readonly work: TaskWork; readonly answer: ReactNode }) {
  const { t } = useTexts('graded');
  const { saved = [], status } = useDetails(props, 'saved', props.work);
  const texts = (
    <div className="graded-details">
      <h3 className="guide__heading">{t('saved.title')}</h3>
      {status || (saved.length === 0 && <p className="guide__note">{t('saved.none')}</p>)}
      {saved.map((one, index) => (
        <Listing key={index} {...one} />
      ))}
      {saved.some(({ before }) => before) && <p className="guide__note">{t('saved.marked')}</p>}
    </div>
  );
  return (
    <div className="graded-details">
      {texts}
      {saved.length > 0 && (
        <WideView label={t('saved.compare')}>
          {texts}
          <div className="graded-details" tabIndex={0}>
            {props.answer}
          </div>
        </WideView>
      )}
    </div>
  );
}

/** A button that shows its children as the columns of a dialog, because the guide is too narrow for long lines. */
function WideView(props: { readonly label: string; readonly title?: string; readonly children: ReactNode }) {
  const { t } = useTexts('graded');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{props.label}</Button>
      <Dialog wide open={isOpen} onClose={() => setOpen(false)} title={props.title ?? props.label}>
        <div className="graded-comparison">{props.children}</div>
        <div className="dialog__buttons">
          <Button onClick={() => setOpen(false)}>{t('close')}</Button>
        </div>
      </Dialog>
    </>
  );
}

/** Marks the lines that `before` doesn't have, and scrolls to the first of them. */
function Listing({ name, text, before, wraps }: SavedText & { readonly wraps?: boolean }) {
  const body = useRef<HTMLPreElement>(null);
  useEffect(() => {
    const mark = body.current?.querySelector('mark');
    if (mark) body.current!.scrollTop = mark.offsetTop - body.current!.clientHeight / 3;
  }, []);
  const old = new Set(before?.split('\n'));
  const lineOf = (line: string, index: number) =>
    old.has(line) ? `${line}\n` : <mark key={index}>{`${line}\n`}</mark>;
  return (
    <div className="graded-listing">
      <b>{name}</b>
      {text !== '' && (
        <pre ref={body} tabIndex={0} className={wraps ? 'is-wrapped' : undefined}>
          {before ? text.trimEnd().split('\n').map(lineOf) : text}
        </pre>
      )}
    </div>
  );
}
