import { useEffect, useMemo, useState } from 'react';
import { IMAGE_FILE } from '../../lesson/logic/index.ts';
import { MAX_HAND_IN_BYTES } from '../logic/hand-in.ts';
import { translate } from '../../../app/i18n/index.ts';
import { notTextMessage } from '../../../app/panels/files/file-text.ts';
import { readFiles } from '../../../app/panels/files/read-files.ts';
import { sourcesOf, type FileSource } from '../../../app/ui/dropped-files.ts';
import { loadBuiltIn } from './built-in.ts';
import { homeworkView } from './open.ts';
import { assign } from './original.ts';
import { grader } from './page-grader.ts';
import { isLesson, takeLessons, type TextFile } from './take-lessons.ts';

const LIMITS = { maxFileBytes: MAX_HAND_IN_BYTES, maxTotalBytes: 200_000_000, maxFiles: 2_000 };
const HIDDEN = /(^|\/)(\.[^/]*|Thumbs\.db|desktop\.ini)$/;
const HAS_LINK = /(#|%23)handin(=|%3D)/i;

/** The ways in which the teacher gives the dialog a lesson and hand-ins. */
export interface TeacherInput {
  /** What went wrong with the latest input, or was left out of it. */
  readonly error: string;
  readonly addFiles: (sources: readonly FileSource[]) => void;
  readonly addLinks: (text: string) => void;
  readonly chooseBuiltIn: (ids: readonly string[]) => void;
}

const mayBeHandIn = ({ text }: TextFile): boolean => /^\s*\{/.test(text) || HAS_LINK.test(text);

const repeated = (count: number): string =>
  count > 0 ? translate('homework')('grade.repeated', { number: count }) : '';

async function takeFiles(sources: readonly FileSource[]): Promise<string> {
  const t = translate('homework');
  const read = await readFiles(sources, { ...LIMITS, accepts: (path) => !HIDDEN.test(path) });
  if (!read || read.skipped.some(({ reason }) => reason === 'full')) return t('grade.tooMany');
  const isLessonImage = (path: string): boolean => IMAGE_FILE.test(path) && read.files.some(isLesson);
  const images = sources.filter((source): source is File => source instanceof File && isLessonImage(source.name));
  const handIns = read.files.filter((file) => !isLesson(file) && !isLessonImage(file.path));
  const unread = read.skipped.filter(({ path, reason }) => reason !== 'ignored' && !isLessonImage(path));
  if (read.files.length + unread.length === 0) return t('grade.noFiles');
  if (homeworkView.getState().view === 'handOut' && !read.files.some((file) => isLesson(file) || mayBeHandIn(file))) {
    const { path, problem } = unread[0] ?? {};
    return problem ? notTextMessage(problem, path) : t('lesson.notLesson', { file: [...handIns, ...unread][0]!.path });
  }
  const error = await takeLessons(read.files.filter(isLesson), images, handIns.length > 0);
  const count = handIns.reduce((sum, { path, text }) => sum + grader.add(path, text), 0);
  for (const { path, reason, problem } of unread)
    if (problem) grader.addUnread(path, problem.cause, `${problem.line}`);
    else grader.addUnread(path, reason === 'large' ? 'tooLarge' : 'damaged');
  if (handIns.length + unread.length > 0) homeworkView.setState({ view: 'grade' }, true);
  return [error, repeated(count)].filter(Boolean).join('\n');
}

function takeLinks(text: string): string {
  const t = translate('homework');
  if (!HAS_LINK.test(text)) return t('grade.noLinks');
  homeworkView.setState({ view: 'grade' }, true);
  return repeated(grader.add(t('grade.link'), text));
}

async function takeBuiltIn(ids: readonly string[]): Promise<string> {
  const lessons = await Promise.all(ids.map(loadBuiltIn)).catch(() => undefined);
  if (!lessons) return translate('homework')('lesson.failed');
  assign({ title: '', lessons });
  return '';
}

/** Also takes the files and links that are dropped or pasted anywhere on the page, while the dialog is open. */
export function useTeacherInput(): TeacherInput {
  const [error, setError] = useState('');
  const actions = useMemo(
    () => ({
      addFiles: (sources: readonly FileSource[]) => void (sources.length > 0 && takeFiles(sources).then(setError)),
      addLinks: (text: string) => setError(takeLinks(text)),
      chooseBuiltIn: (ids: readonly string[]) => void takeBuiltIn(ids).then(setError),
    }),
    [],
  );
  useEffect(() => {
    const take = (event: Event, transfer: DataTransfer | null): void => {
      if (!transfer) return;
      event.preventDefault();
      const sources = sourcesOf(transfer);
      if (sources.length > 0) actions.addFiles(sources);
      else actions.addLinks(transfer.getData('text/plain'));
    };
    const onDrop = (event: DragEvent): void => take(event, event.dataTransfer);
    const onPaste = (event: ClipboardEvent): void => {
      const isSearch = event.target instanceof HTMLInputElement && event.target.type === 'search';
      if (!isSearch) take(event, event.clipboardData);
    };
    addEventListener('drop', onDrop);
    addEventListener('paste', onPaste);
    return () => {
      removeEventListener('drop', onDrop);
      removeEventListener('paste', onPaste);
    };
  }, [actions]);
  return { error, ...actions };
}
