import type { FileSource } from '../../../../app/ui/dropped-files.ts';
import { encodingOf } from '../../../../protocol/text/encoding.ts';
import { isLessonText } from '../../../../protocol/teaching/lesson-text.ts';
import { IMAGE_FILE } from '../../logic/format/images.ts';
import { openLessonFiles } from './pick.ts';

const SNIFFED_BYTES = 65_536;

/** Decodes loosely, so that a lesson in a legacy encoding gets the lesson's error. */
async function isLesson(file: File): Promise<boolean> {
  const bytes = new Uint8Array(await file.slice(0, SNIFFED_BYTES).arrayBuffer());
  return isLessonText(new TextDecoder(encodingOf(bytes)).decode(bytes));
}

/** Opens the files if all but the images are lessons, whatever their names. Resolves to whether they are. */
export async function claimLesson(sources: readonly FileSource[]): Promise<boolean> {
  if (!sources.every((source) => source instanceof File)) return false;
  const texts = sources.filter(({ name }) => !IMAGE_FILE.test(name));
  for (const file of texts) if (!(await isLesson(file).catch(() => false))) return false;
  if (texts.length > 0) await openLessonFiles(sources);
  return texts.length > 0;
}
