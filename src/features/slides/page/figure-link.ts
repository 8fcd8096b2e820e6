import type { SessionFile } from '../../../protocol/index.ts';
import { loadLesson } from '../../lesson/page/course/load.ts';
import { figureOf } from './present-lesson.ts';
import { translate } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { decoded, OWN_LESSON } from '../../../app/state/session/link-request.ts';
import type { LessonFiles } from '../../lesson/page/editor/drafts.ts';
import { ownLessonLinks } from '../../lesson/page/link.ts';
import { lazyAction } from '../../../app/ui/lazy.tsx';

const admit = lazyAction(() => import('../../lesson/page/editor/open.ts').then((module) => module.admit));

/**
 * The session for what follows `#step=`, such as `3&lesson=pod-dies` or `3&open=lesson.md`. If there is none, shows a
 * notice and resolves to undefined.
 */
export async function figureIn(written: string): Promise<SessionFile | undefined> {
  const [, step = '', opens = '', what, value = ''] = /^([^&]*)&((\w+)=(.*))$/.exec(written) ?? [];
  const name = decoded(value);
  async function open(key: string): Promise<SessionFile | undefined> {
    const lesson = await loadLesson(key);
    if (!lesson) return void store().tell({ tone: 'error', key: 'link-unknown.lesson', params: { name } });
    return figureOf(lesson, decoded(step), `#${opens}`);
  }
  async function openFiles(files: LessonFiles): Promise<SessionFile | undefined> {
    const admitted = await admit(files);
    return admitted && open(admitted.key);
  }
  if (what === 'lesson' || what === 'slides') return open(name);
  if (!OWN_LESSON.test(`#${opens}`))
    return void store().tell({
      tone: 'error',
      key: 'refused',
      params: { message: translate('slides')('figure.noLesson') },
    });
  const { lessonAt, lessonInLink } = await ownLessonLinks.load();
  return what === 'md' ? lessonInLink(name, openFiles) : lessonAt(name, openFiles);
}
