import type { FrameWord } from '../../../embed/frame.ts';
import { store } from '../../state/index.ts';
import { embedIn } from './embed.ts';

/** Posts readiness and lesson progress to the parent page. None of it is sensitive, so any origin may receive it. */
export function notifyParent(): void {
  const say = (word: FrameWord): void => parent.postMessage(word, '*');
  const { playback, lesson, deck } = store();
  // A figure's parent shows a still until then, so the figure must have been drawn.
  const isFigure = embedIn(location.search)?.guide === false && /[#&]step=/.test(location.hash);
  const sayIfReady = (): void => {
    if (!playback.getState().ready || (isFigure && deck.slides.length > 0 && !deck.state.getState().shown)) return;
    stops.forEach((stop) => stop());
    say({ kubeglass: 'ready', detail: null });
  };
  const stops = [playback.subscribe(sayIfReady), deck.state.subscribe(sayIfReady)];
  sayIfReady();
  let told = '';
  lesson.subscribe(({ id, step, steps }) => {
    if (id === '' || told === `${id} ${step}`) return;
    told = `${id} ${step}`;
    say({ kubeglass: 'lesson', detail: { lesson: id, done: step, steps, finished: step >= steps } });
  });
}
