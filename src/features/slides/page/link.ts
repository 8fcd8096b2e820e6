import type { SessionFile } from '../../../protocol/index.ts';
import { partsOf } from '../../../app/shell/links/link-name.ts';
import { linkedStepIndex } from '../../lesson/page/index.ts';
import { store } from '../../../app/state/index.ts';
import { playerOf } from './deck-player.ts';
import { figureShownBy } from './figure.ts';
import { figureIn, reportUnknownStep } from './figure-link.ts';
import { deckNamed, findLesson } from './present-lesson.ts';

/** The session for `#slides=ID` or `#step=3&…`. */
export function slidesSession(opens: string): Promise<SessionFile | undefined> {
  const { kind, value, name } = partsOf(opens);
  return kind === 'step' ? figureIn(value) : deckNamed(name);
}

/** Shows the session that a step's link has opened. */
export async function showFigure(): Promise<void> {
  const { deck } = store();
  const { playsFromUs, played } = figureShownBy(deck.slides) ?? {};
  if (playsFromUs === undefined) return deck.show(0);
  // The guide would set these too, but only once its code has loaded.
  if (played) store().highlight.setState(played.context);
  await playerOf(store()).playFrom(playsFromUs);
}

/** The index of the slide for `#slides=ID&slide=3`. A lesson's slides are its steps, so links number them alike. */
export async function linkedSlideIndex(opens: string, slide: number): Promise<number | undefined> {
  const lesson = await findLesson(partsOf(opens).name);
  const index = lesson && linkedStepIndex(lesson, String(slide));
  if (lesson && index === undefined) reportUnknownStep(lesson, String(slide));
  return index;
}
