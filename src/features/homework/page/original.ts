import { createStore } from 'zustand/vanilla';
import { translate } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { beforeReplacing } from '../../../app/state/session/index.ts';
import { StorageWarning } from '../../../app/state/storage/storage-warning.ts';
import { StoredWork } from '../../../app/state/storage/stored-work.ts';
import { drafts, type FileProblem, type LessonFiles } from '../../lesson/page/editor/index.ts';
import { findEntry } from '../../lesson/page/index.ts';
import { choiceOf } from '../logic/exam-homework.ts';
import { homeworkFileText, isSetFile, readHomeworkFile } from '../logic/homework-file.ts';
import { type Assigned, filesOf, isSet, type Original, readAssigned, readOriginal } from './assigned.ts';

export const ORIGINAL_KEY = 'kubeglass.homework.original';

/** A set is stored as its homework file, and one lesson as its files. */
export function originalIn(text = ''): Assigned | undefined {
  try {
    return readAssigned(
      isSetFile(text) ? readHomeworkFile(text) : { title: '', lessons: [JSON.parse(text) as LessonFiles] },
    );
  } catch {
    return undefined;
  }
}

function keepAsDraft({ files: { source, translation } }: Original): void {
  drafts.source.addEarlier(source);
  if (translation.trim() !== '') drafts.translation.addEarlier(translation);
}

/** An original that was chosen in another tab moves to the lesson editor's earlier drafts, unless it's built in. */
const stored = new StoredWork(ORIGINAL_KEY, {
  isWork: (text) => originalIn(text) !== undefined,
  keep: (text) => {
    const other = originalIn(text)!;
    other.lessons.filter(({ lesson }) => !isSet(other) || !findEntry(lesson.id)).forEach(keepAsDraft);
  },
});
const warning = new StorageWarning((notice) => store().tell(notice));

/**
 * What the teacher hands out and grades with. It never comes from a hand-in or a homework link. The browser remembers
 * it, because grading happens days after handing out.
 */
export const original = createStore<Assigned | undefined>()(() => originalIn(stored.read()));

/** Makes a lesson or a set the original. */
export function assign(assigned: Assigned): void {
  const { files, lesson } = assigned.lessons[0]!;
  // Homework that was made of exam tasks may not exist as a file.
  beforeReplacing(original.getState()?.lessons[0], {
    isWork: (previous) => choiceOf(previous) !== undefined && previous.files.source !== files.source,
    keep: keepAsDraft,
  });
  const setText = isSet(assigned) ? homeworkFileText(filesOf(assigned)) : undefined;
  const hasFailed = stored.write(() => setText ?? JSON.stringify(files)) === 'failed';
  const params = { message: translate('homework')('lesson.notSaved') };
  const download = { name: setText ? 'homework.json' : `${lesson.id}.md`, content: setText ?? files.source };
  warning.report(hasFailed, { key: 'refused', params, download });
  original.setState(assigned, true);
}

/** Makes a lesson the original, or returns its first problem and changes nothing. */
export function chooseOriginal(files: LessonFiles): FileProblem | undefined {
  const read = readOriginal(files);
  return 'lesson' in read ? void assign({ title: '', lessons: [read] }) : read;
}
