// The parts of a task's review that need another run of its cluster.
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import type { Block } from '../../../../app/guide/document/model.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button } from '../../../../app/ui/index.ts';
import type { SavedText, TaskReply, TaskWork } from '../../logic/graded/attempt.ts';
import { differingLines } from '../../logic/graded/differences.ts';
import type { GradedTask } from '../../logic/graded/tasks.ts';
import type { Lesson } from '../../logic/lesson.ts';
import { Blocks } from './blocks.tsx';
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
export function SavedWork(props: DetailsProps & { readonly work: TaskWork; readonly answer: readonly Block[] }) {
  const { t } = useTexts('graded');
  const { saved = [], status } = useDetails(props, 'saved', props.work);
  return (
    <div className="graded-details">
      <SavedTexts saved={saved} />
      {status || (saved.length === 0 && <p className="guide__note">{t('saved.none')}</p>)}
      {saved.length > 0 && (
        <WideView label={t('saved.compare')}>
          <Comparison saved={saved} answer={props.answer} />
        </WideView>
      )}
    </div>
  );
}

function changedLines({ text, before }: SavedText): number[] {
  const old = new Set(before?.split('\n'));
  return before ? text.split('\n').flatMap((line, index) => (old.has(line) ? [] : index)) : [];
}

/** Marks each text's `differing` lines, or else those that the student changed. */
function SavedTexts({
  saved,
  differing,
}: {
  readonly saved: readonly SavedText[];
  readonly differing?: readonly number[][] | undefined;
}) {
  const { t } = useTexts('graded');
  return (
    <div className="graded-details">
      <h3 className="guide__heading">{t('saved.title')}</h3>
      {saved.map((one, index) => (
        <Listing key={index} {...one} marked={differing?.[index] ?? changedLines(one)} />
      ))}
      {(differing ?? saved.some(({ before }) => before)) && (
        <p className="guide__note">{t(differing ? 'saved.differing' : 'saved.marked')}</p>
      )}
    </div>
  );
}

function Comparison({ saved, answer }: { readonly saved: readonly SavedText[]; readonly answer: readonly Block[] }) {
  const solution = answer.find((block) => block.kind === 'yaml');
  const text = solution?.text ?? '';
  const lines = useMemo(
    () =>
      differingLines(
        saved.map((one) => one.text),
        text,
      ),
    [saved, text],
  );
  const marked: Block = { kind: 'figure', content: <Listing name="" text={text} marked={lines?.model ?? []} /> };
  return (
    <>
      <SavedTexts saved={saved} differing={lines?.own} />
      <div className="graded-details" tabIndex={0}>
        <Blocks blocks={answer.map((block) => (lines && block === solution ? marked : block))} />
      </div>
    </>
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

/** Scrolls to the first of the `marked` lines. */
function Listing({
  name,
  text,
  marked = [],
  wraps,
}: SavedText & { readonly marked?: readonly number[]; readonly wraps?: boolean }) {
  const body = useRef<HTMLPreElement>(null);
  useEffect(() => {
    const mark = body.current?.querySelector('mark');
    if (mark) body.current!.scrollTop = mark.offsetTop - body.current!.clientHeight / 3;
  }, []);
  const lineOf = (line: string, index: number) =>
    marked.includes(index) ? <mark key={index}>{`${line}\n`}</mark> : `${line}\n`;
  return (
    <div className="card--well graded-listing">
      <b>{name}</b>
      {text !== '' && (
        <pre ref={body} tabIndex={0} className={wraps ? 'is-wrapped' : undefined}>
          {marked.length > 0 ? text.trimEnd().split('\n').map(lineOf) : text}
        </pre>
      )}
    </div>
  );
}
