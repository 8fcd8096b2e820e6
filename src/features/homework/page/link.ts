import { translate } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { type HomeworkFiles, readHomeworkFile } from '../logic/homework-file.ts';
import { readAssigned } from './assigned.ts';
import { filesInHomeworkLink } from './homework-link.ts';
import { openHomework, removeHomeworkLink } from './open.ts';
import { gradeText } from './teacher.ts';

type Failure = 'start.damaged' | 'start.damagedFile' | 'start.otherVersion' | 'lesson.failed';

/** Opens `#homework=…`, which asks the student for their name, or `#handin=…`, which is added to the teacher's table. */
export async function openHomeworkLink(hash: string): Promise<void> {
  if (hash.startsWith('#handin=')) return gradeText(translate('homework')('grade.link'), hash);
  const failure = /^#homework=[\w-]*$/.test(hash) ? 'start.damaged' : 'start.otherVersion';
  await filesInHomeworkLink(hash).then(
    (files) => start(files, failure),
    () => start(undefined, 'lesson.failed'),
  );
}

/** Opens the file that stands in for a homework link. */
export const openHomeworkFile = (text: string): void => start(readHomeworkFile(text), 'start.damagedFile');

function start(files: HomeworkFiles | undefined, failure: Failure): void {
  const assigned = readAssigned(files);
  if (assigned) return openHomework({ view: 'start', assigned });
  removeHomeworkLink();
  const params = { message: translate('homework')(failure) };
  store().tell({ tone: 'error', key: 'refused', params, stays: true });
}
