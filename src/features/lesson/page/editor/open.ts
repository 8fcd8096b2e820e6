import { isTranslation, splitFile } from '../../logic/format/file.ts';
import { IMAGE_FILE, MAX_FILE_BYTES, MAX_IMAGE_BYTES } from '../../logic/format/images.ts';
import { MAX_LESSON_BYTES } from '../../logic/format/problems.ts';
import type { Lesson } from '../../logic/lesson.ts';
import { excessOf } from '../../../../protocol/index.ts';
import { addOwnLesson } from '../course/own-lessons.ts';
import { translate, type Translate } from '../../../../app/i18n/index.ts';
import { fileText, notTextMessage } from '../../../../app/panels/files/file-text.ts';
import { navigate, pageState, store } from '../../../../app/state/index.ts';
import { withImageFiles } from './add-images.ts';
import { replaceDrafts, type LessonFiles } from './drafts.ts';
import { readFiles } from './reading.ts';
import { showLesson } from '../open/activity.ts';
import { editorTexts } from '../../text/index.ts';

type Refusal = 'empty' | 'tooLarge' | 'unreadable' | 'several' | 'onlyTranslation' | 'link';

async function texts(): Promise<Translate<'lessonEditor'>> {
  await editorTexts.load();
  return translate('lessonEditor');
}

/** Tells the user why a lesson wasn't opened. */
export async function refuse(reason: Refusal, { file = '' } = {}): Promise<undefined> {
  const message = (await texts())(`refused.${reason}`, {
    file,
    limit: MAX_LESSON_BYTES / 1_024,
    images: MAX_IMAGE_BYTES / 1_024,
  });
  store().tell({ tone: 'error', key: 'refused', params: { message } });
}

/** Remembers a valid lesson, and returns the key that opens it. */
export const register = ({ id }: Lesson, { source, translation }: LessonFiles): string =>
  addOwnLesson(id, { source, translation: translation.trim() === '' ? undefined : translation });

/** Returns a valid lesson and the key that opens it. One with mistakes is opened in the editor instead. */
export async function admit(files: LessonFiles): Promise<{ lesson: Lesson; key: string } | undefined> {
  const { lesson, problems } = readFiles(files);
  if (problems.some(({ reason }) => reason === 'tooLarge')) return refuse('tooLarge');
  if (problems[0]?.reason === 'isTranslation') return refuse('onlyTranslation');
  const isEditing = pageState.getState().dialog === 'lessonEditor';
  if (lesson && problems.length === 0 && !isEditing) return { lesson, key: register(lesson, files) };
  // Deeply nested brackets would freeze the editor.
  const excess = excessOf(files.source) ?? excessOf(files.translation);
  if (excess) return void store().tell({ tone: 'error', key: `excess.${excess}`, params: {} });
  replaceDrafts(files, 'file');
  navigate({ dialog: 'lessonEditor' });
  return undefined;
}

export function play(key: string): void {
  showLesson(key);
  navigate({ dialog: null });
}

/** Plays a lesson, or puts it in the editor if it has mistakes or the editor is open. */
export async function openLesson(source: string, translation = '', onAdmitted = play): Promise<void> {
  const admitted = await admit({ source, translation });
  if (admitted) onAdmitted(admitted.key);
}

/** Offers to open a text that was pasted where a manifest belongs. */
export async function offerLesson(source: string): Promise<void> {
  const params = { message: (await texts())('pasted') };
  const action = { label: 'open', run: () => void openLesson(source) } as const;
  store().tell({ tone: 'info', key: 'refused', params, action, stays: true });
}

/** Returns undefined after telling the user why the file can't be read. */
export async function textOf(blob: Blob, file: string): Promise<string | undefined> {
  const read = await fileText(blob).catch(() => undefined);
  if (!read) return refuse('unreadable', { file });
  if (!read.problem) return read.text;
  return void store().tell({ tone: 'error', key: 'refused', params: { message: notTextMessage(read.problem, file) } });
}

function translates(text: string): boolean {
  const file = splitFile(text, []);
  return file !== undefined && isTranslation(file);
}

/** Opens a lesson file, alone or with its translation and its images, in any order. */
export async function openLessonFiles(all: readonly File[], use = play): Promise<void> {
  const images = all.filter(({ name }) => IMAGE_FILE.test(name));
  const files = all.filter((file) => !images.includes(file));
  if (files.length > 2 || (files.length === 0 && images.length > 0)) return refuse('several');
  if (files.some(({ size }) => size > MAX_FILE_BYTES)) return refuse('tooLarge');
  const [originals, translations]: [string[], string[]] = [[], []];
  for (const file of files) {
    const text = await textOf(file, file.name);
    if (text === undefined) return;
    if (text.trim() === '' && files.length === 1) return refuse('empty', { file: file.name });
    // The name identifies a translation whose front matter has a mistake.
    const isSecond = translates(text) || (files.length === 2 && /\.ko\.md$/i.test(file.name));
    (isSecond ? translations : originals).push(text);
  }
  if (originals.length > 1) return refuse('several');
  if (originals[0] === undefined) return translations.length > 0 ? refuse('onlyTranslation') : undefined;
  const { source, translation } = await withImageFiles(
    { source: originals[0], translation: translations[0] ?? '' },
    images,
  );
  return openLesson(source, translation, use);
}
