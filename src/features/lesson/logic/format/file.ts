import { byteLength } from '../../../../simulation/apimachinery/binary.ts';
import { bytesOf, MAX_FILE_BYTES, MAX_IMAGE_BYTES, splitImages, type Images } from './images.ts';
import { MAX_LESSON_BYTES, type LessonProblem } from './problems.ts';
import { loadBlock, type YamlBlock } from './yaml-block.ts';

export interface LessonFile {
  readonly front: YamlBlock;
  /** The data of the front matter, or undefined if it is invalid YAML. */
  readonly data: unknown;
  readonly body: string;
  readonly bodyLine: number;
  readonly images: Images;
}

export const tooLarge: LessonProblem = {
  line: 1,
  field: '',
  reason: 'tooLarge',
  detail: `${MAX_LESSON_BYTES / 1_024} KB`,
};

/** Splits a file into its front matter, its body and its images. Accepts a byte order mark and any line endings. */
export function splitFile(source: string, problems: LessonProblem[]): LessonFile | undefined {
  if (source.length > MAX_FILE_BYTES) return void problems.push(tooLarge);
  const { text, images } = splitImages(source);
  if (byteLength(text) > MAX_LESSON_BYTES || bytesOf(images) > MAX_IMAGE_BYTES) return void problems.push(tooLarge);
  const lines = text.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
  const start = lines.findIndex((line) => line.trim() !== '');
  if (start < 0) return void problems.push({ line: 1, field: '', reason: 'emptyFile' });
  const end = lines.findIndex((line, index) => index > start && line.trimEnd() === '---');
  if (lines[start]?.trimEnd() !== '---' || end < 0)
    return void problems.push({ line: 1, field: '', reason: 'noFrontMatter' });
  const front = { text: `${lines.slice(start + 1, end).join('\n')}\n`, line: start + 2 };
  return { front, data: loadBlock(front, problems), body: lines.slice(end + 1).join('\n'), bodyLine: end + 2, images };
}

export const isTranslation = ({ data }: LessonFile): boolean =>
  typeof data === 'object' && data !== null && 'translation' in data;
