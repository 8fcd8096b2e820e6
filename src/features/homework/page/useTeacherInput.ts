import { useEffect, useMemo, useState } from 'react';
import { IMAGE_FILE, isTranslation, splitFile, splitImages } from '../../lesson/logic/index.ts';
import { withImageFiles } from '../../lesson/page/editor/index.ts';
import { MAX_HAND_IN_BYTES } from '../logic/hand-in.ts';
import { sourcesOf as lessonSourcesOf } from '../../lesson/page/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import { readFiles, type ReadFiles } from '../../../app/panels/files/read-files.ts';
import { sourcesOf, type FileSource } from '../../../app/ui/dropped-files.ts';
import { homeworkView } from './open.ts';
import { chooseOriginal, original } from './original.ts';
import { grader } from './page-grader.ts';
import { isLessonText } from '../../../protocol/teaching/lesson-text.ts';

const LIMITS = { maxFileBytes: MAX_HAND_IN_BYTES, maxTotalBytes: 200_000_000, maxFiles: 2_000 };
const HIDDEN = /(^|\/)(\.[^/]*|Thumbs\.db|desktop\.ini)$/;
const HAS_LINK = /(#|%23)handin(=|%3D)/i;

/** The ways in which the teacher gives the dialog a lesson and hand-ins. */
export interface TeacherInput {
  /** What went wrong with the latest input, or was left out of it. */
  readonly error: string;
  readonly addFiles: (sources: readonly FileSource[]) => void;
  readonly addLinks: (text: string) => void;
  readonly chooseBuiltIn: (id: string) => void;
}

type TextFile = ReadFiles['files'][number];

const isLesson = ({ text }: TextFile): boolean => isLessonText(text);
const mayBeHandIn = ({ text }: TextFile): boolean => /^\s*\{/.test(text) || HAS_LINK.test(text);

function translates({ text }: TextFile): boolean {
  const file = splitFile(text, []);
  return file !== undefined && isTranslation(file);
}

/** Makes the only lesson among the files the original. Returns an error, or '' if there is none. */
async function takeLesson(
  lessons: readonly TextFile[],
  images: readonly File[],
  isAmongHandIns: boolean,
): Promise<string> {
  const t = translate('homework');
  const [first, ...others] = lessons.filter((file) => !translates(file));
  if (lessons.length === 0) return '';
  if (!first) return t('lesson.onlyTranslation');
  if (others.some(({ text }) => text !== first.text)) return t('lesson.several');
  const chosen = original.getState()?.files.source;
  // A student may have sent a lesson file, which must not replace the teacher's unnoticed.
  if (isAmongHandIns && chosen !== undefined)
    return splitImages(chosen).text === splitImages(first.text).text
      ? ''
      : t('lesson.notReplaced', { file: first.path });
  const translation = lessons.find(translates);
  const problem = chooseOriginal(
    await withImageFiles({ source: first.text, translation: translation?.text ?? '' }, images),
  );
  const file = problem?.file === 'translation' ? translation! : first;
  return problem ? t('lesson.invalid', { file: file.path, line: problem.line }) : '';
}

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
  if (homeworkView.getState().view === 'handOut' && !read.files.some((file) => isLesson(file) || mayBeHandIn(file)))
    return t('lesson.notLesson', { file: [...handIns, ...unread][0]!.path });
  const error = await takeLesson(read.files.filter(isLesson), images, handIns.length > 0);
  const count = handIns.reduce((sum, { path, text }) => sum + grader.add(path, text), 0);
  for (const { path, reason } of unread)
    grader.addUnread(path, reason === 'large' ? 'tooLarge' : reason === 'binary' ? 'notHandIn' : 'damaged');
  if (handIns.length + unread.length > 0) homeworkView.setState({ view: 'grade' }, true);
  return [error, repeated(count)].filter(Boolean).join('\n');
}

function takeLinks(text: string): string {
  const t = translate('homework');
  if (!HAS_LINK.test(text)) return t('grade.noLinks');
  homeworkView.setState({ view: 'grade' }, true);
  return repeated(grader.add(t('grade.link'), text));
}

async function takeBuiltIn(id: string): Promise<string> {
  const sources = await lessonSourcesOf(id).catch(() => undefined);
  if (!sources) return translate('homework')('lesson.failed');
  chooseOriginal({ source: sources.source, translation: sources.translation ?? '' });
  return '';
}

/** Also takes the files and links that are dropped or pasted anywhere on the page, while the dialog is open. */
export function useTeacherInput(): TeacherInput {
  const [error, setError] = useState('');
  const actions = useMemo(
    () => ({
      addFiles: (sources: readonly FileSource[]) => void (sources.length > 0 && takeFiles(sources).then(setError)),
      addLinks: (text: string) => setError(takeLinks(text)),
      chooseBuiltIn: (id: string) => void takeBuiltIn(id).then(setError),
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
