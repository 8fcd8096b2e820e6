import type { Visit } from '../../lesson/logic/index.ts';
import type { PlayToStep } from '../../lesson/page/index.ts';
import { slidesOfLesson } from './of-lesson.ts';

export const playToStep: PlayToStep = async (store, lesson, index, signal) => {
  let visits: readonly Visit[] = [];
  const onVisits = (played: readonly Visit[]): void => void (visits = played);
  const { language } = store.settings.getState();
  const { slides } = await slidesOfLesson(store, lesson, { language, signal, count: index + 1, onVisits });
  if (slides[index]) return { visits, cluster: slides[index].cluster! };
  // This cluster has run on past the last step that was reached.
  return slides.length > 0 ? playToStep(store, lesson, slides.length - 1, signal) : undefined;
};
