import { isDay, stormOf } from '../../../features/storm/logic/draw.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { findEntry } from '../../../features/lesson/page/course/catalog.ts';
import { loadLesson } from '../../../features/lesson/page/course/load.ts';
import { store } from '../../state/index.ts';
import { dayOf } from '../../../features/storm/page/StormCard.tsx';
import { readyStories } from '../../../features/story/page/ready.ts';
import { sessionNamed as clusterNamed } from '../cluster-editor/named.ts';
import { decoded, OWN_LESSON } from '../../state/session/link-request.ts';
import { sessionAt } from './file.ts';

const named: Readonly<Record<string, (name: string) => SessionFile | undefined>> = {
  start: (name) => clusterNamed(`#start=${name}`),
  storm: (name) => {
    const day = name === 'today' ? dayOf(new Date()) : name;
    return isDay(day) ? stormOf(day) : undefined;
  },
  story: (name) => readyStories.find(({ id }) => id === name)?.session,
};

/**
 * Returns the session for `#start=ha`, `#lesson=pod-dies`, `#story=birth`, `#open=monday.json` or `#md=…`. If there
 * is none, shows a notice and returns undefined.
 */
export async function sessionOf(opens: string): Promise<SessionFile | undefined> {
  const [, what = '', written = ''] = /^#(\w+)=(.*)$/.exec(opens) ?? [];
  const name = decoded(written);
  if (what === 'step') return (await import('../../../features/slides/page/figure-link.ts')).figureIn(written);
  if (OWN_LESSON.test(opens)) {
    const { lessonAt, lessonInLink } = await import('../../../features/lesson/page/own-lesson-link.ts');
    return what === 'md' ? lessonInLink(name) : lessonAt(name);
  }
  if (what === 'slides') return (await import('../../../features/slides/page/present-lesson.ts')).deckNamed(name);
  if (what === 'homework' || what === 'handin')
    return void import('../../../features/homework/page/link.ts').then(({ openHomeworkLink }) => openHomeworkLink(opens));
  if (what === 'open') return sessionAt(name);
  const session = what === 'lesson' ? findEntry(name) && (await loadLesson(name))?.session : named[what]?.(name);
  if (!session) store().tell({ tone: 'error', key: `link-unknown.${what}`, params: { name } });
  return session;
}
