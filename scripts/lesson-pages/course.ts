import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withImagesBeside } from '../../src/features/lesson/command/image-folder.ts';
import { problemMessage, type Parsed } from '../../src/features/lesson/logic/format/problems.ts';
import type { Lesson, LessonText } from '../../src/features/lesson/logic/lesson.ts';
import { readLesson } from '../../src/features/lesson/logic/read.ts';
import { readTranslation } from '../../src/features/lesson/logic/translate.ts';

export interface CourseLesson {
  /** The folder's name without its number, such as `workloads`. */
  readonly chapter: string;
  readonly lesson: Lesson;
  /** The original text, followed by its translation if there is one. */
  readonly texts: readonly LessonText[];
}

/** Reads `FOLDER/CHAPTER/NN-ID.md` and its translations, in course order. Throws with the file and line of a mistake. */
export function readCourse(folder: string): readonly CourseLesson[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /^[^/]+\/[^/]+(?<!\.ko)\.md$/.test(path))
    .sort();
  const ids = new Set<string>();
  return paths.map((path) => {
    const file = join(folder, path);
    const lesson = readFile(file, readLesson);
    if (ids.has(lesson.id)) throw new Error(`${file}: another lesson has the ID "${lesson.id}"`);
    ids.add(lesson.id);
    const korean = file.replace(/\.md$/, '.ko.md');
    const translations = existsSync(korean) ? [readFile(korean, (source) => readTranslation(source, lesson))] : [];
    return { chapter: path.replace(/^\d+-|\/.*/g, ''), lesson, texts: [lesson.text, ...translations] };
  });
}

function readFile<T>(file: string, read: (source: string) => Parsed<T>): T {
  const result = read(withImagesBeside(readFileSync(file, 'utf8'), file).source);
  if (result.ok) return result.value;
  throw new Error(result.problems.map((problem) => `${file}:${problem.line}: ${problemMessage(problem)}`).join('\n'));
}
