import { createStore } from 'zustand/vanilla';
import type { LoadedLesson } from '../../lesson/page/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { beforeReplacing } from '../../../app/state/session/index.ts';
import { StorageWarning } from '../../../app/state/storage/storage-warning.ts';
import { StoredWork } from '../../../app/state/storage/stored-work.ts';
import { drafts, type FileProblem, type LessonFiles, readFiles } from '../../lesson/page/editor/index.ts';
import { choiceOf } from '../logic/exam-homework.ts';

/** The lesson that the teacher hands out and grades with. It never comes from a hand-in or a homework link. */
export interface Original {
  readonly files: LessonFiles;
  readonly lesson: LoadedLesson;
}

/** Returns the first problem if the lesson or its translation has mistakes. */
export function readOriginal(files: LessonFiles): Original | FileProblem {
  const { lesson, translated, problems } = readFiles(files);
  return problems[0] ?? { files, lesson: { ...lesson!, key: lesson!.id, translation: translated } };
}

export const ORIGINAL_KEY = 'kubeglass.homework.original';

export function originalIn(text = ''): Original | undefined {
  try {
    const read = readOriginal(JSON.parse(text) as LessonFiles);
    return 'lesson' in read ? read : undefined;
  } catch {
    return undefined;
  }
}

function keepAsDraft({ files: { source, translation } }: Original): void {
  drafts.source.addEarlier(source);
  if (translation.trim() !== '') drafts.translation.addEarlier(translation);
}

/** An original that was chosen in another tab moves to the lesson editor's earlier drafts. */
const stored = new StoredWork(ORIGINAL_KEY, {
  isWork: (text) => originalIn(text) !== undefined,
  keep: (text) => keepAsDraft(originalIn(text)!),
});
const warning = new StorageWarning((notice) => store().tell(notice));

/** The teacher's latest choice. The browser remembers it, because grading happens days after handing out. */
export const original = createStore<Original | undefined>()(() => originalIn(stored.read()));

/** Makes a lesson the original, or returns its first problem and changes nothing. */
export function chooseOriginal({ source, translation }: LessonFiles): FileProblem | undefined {
  const read = readOriginal({ source, translation });
  if (!('lesson' in read)) return read;
  // Homework that was made of exam tasks may not exist as a file.
  beforeReplacing(original.getState(), {
    isWork: (previous) => choiceOf(previous) !== undefined && previous.files.source !== source,
    keep: keepAsDraft,
  });
  const hasFailed = stored.write(() => JSON.stringify(read.files)) === 'failed';
  const params = { message: translate('homework')('lesson.notSaved') };
  warning.report(hasFailed, { key: 'refused', params, download: { name: `${read.lesson.id}.md`, content: source } });
  original.setState(read, true);
  return undefined;
}
