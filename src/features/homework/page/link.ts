import { translate } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { filesInLink, type LessonFiles } from '../../lesson/page/editor/index.ts';
import { readHomeworkFile } from './homework-file.ts';
import { openHomework } from './open.ts';
import { readOriginal } from './original.ts';
import { gradeText } from './teacher.ts';

/** Opens `#homework=…`, which asks the student for their name, or `#handin=…`, which is added to the teacher's table. */
export function openHomeworkLink(hash: string): void {
  if (hash.startsWith('#handin=')) return gradeText(translate('homework')('grade.link'), hash);
  start(filesInLink(hash.slice('#homework='.length)), 'start.damaged');
}

/** Opens the file that stands in for a homework link. */
export const openHomeworkFile = (text: string): void => start(readHomeworkFile(text), 'start.damagedFile');

function start(files: LessonFiles | undefined, error: 'start.damaged' | 'start.damagedFile'): void {
  const read = files && readOriginal(files);
  if (read && 'lesson' in read) return openHomework({ view: 'start', ...read });
  const params = { message: translate('homework')(error) };
  store().tell({ tone: 'error', key: 'refused', params, stays: true });
}
