import { translate } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { filesInLink } from '../../lesson/page/editor/index.ts';
import { openHomework } from './open.ts';
import { readOriginal } from './original.ts';
import { gradeText } from './teacher.ts';

/** Opens `#homework=…`, which asks the student for their name, or `#handin=…`, which is added to the teacher's table. */
export function openHomeworkLink(hash: string): void {
  if (hash.startsWith('#handin=')) return gradeText(translate('homework')('grade.link'), hash);
  const files = filesInLink(hash.slice('#homework='.length));
  const read = files && readOriginal(files);
  if (read && 'lesson' in read) return openHomework({ view: 'start', ...read });
  const params = { message: translate('homework')('start.damaged') };
  store().tell({ tone: 'error', key: 'refused', params, stays: true });
}
