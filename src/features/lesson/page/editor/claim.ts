import { fileText } from '../../../../app/panels/files/file-text.ts';
import type { FileSource } from '../../../../app/ui/dropped-files.ts';
import { isLessonText } from '../../../../protocol/teaching/lesson-text.ts';
import { IMAGE_FILE } from '../../logic/format/images.ts';
import { openLessonFiles } from './pick.ts';

const SNIFFED_BYTES = 65_536;

/** Ignores a text problem, because the slice may end inside a character. Opening the lesson reports a real one. */
const isLesson = async (file: File): Promise<boolean> =>
  isLessonText((await fileText(file.slice(0, SNIFFED_BYTES))).text);

/** Opens the files if all but the images are lessons, whatever their names. Resolves to whether they are. */
export async function claimLesson(sources: readonly FileSource[]): Promise<boolean> {
  if (!sources.every((source) => source instanceof File)) return false;
  const texts = sources.filter(({ name }) => !IMAGE_FILE.test(name));
  for (const file of texts) if (!(await isLesson(file).catch(() => false))) return false;
  if (texts.length > 0) await openLessonFiles(sources);
  return texts.length > 0;
}
