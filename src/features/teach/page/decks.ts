import { openRail } from '../../../app/shell/column/panes.ts';
import { kept, navigate, store } from '../../../app/state/index.ts';
import { whenLoaded } from '../../../app/state/time/waiting.ts';
import { playerOf } from '../../slides/page/deck-player.ts';
import { findLesson, openSavedDeck, presentLesson, presentOnceOpen } from '../../slides/page/present-lesson.ts';
import { followClass, KEY, openDeckPart, place, type DeckPart } from './place.ts';

/** Opens a part's deck as the teacher left it, or else makes it. Resolves to false if that fails, and says why. */
async function openDeck(part: DeckPart): Promise<boolean> {
  followClass();
  const { session, settings } = store();
  const source = `${(await findLesson(part))?.revision} ${settings.getState().language}`;
  const last = place.getState().decks[part];
  const isKept = last?.source === source && (await openSavedDeck(last.session)) && openDeckPart() === part;
  if (!isKept && !(await presentLesson(part))) return false;
  place.setState(({ decks }) => ({ decks: { ...decks, [part]: { session: session.saved.present, source } } }));
  return true;
}

/** Where a part's slides begin or go on. The slide before the lecture is for joining. */
const nextSlideOf = (part: DeckPart): number => place.getState().slides[part]?.at ?? (part === 'lecture' ? 1 : 0);

async function openAt(part: DeckPart, index: number): Promise<boolean> {
  if (!(await openDeck(part))) return false;
  await playerOf(store()).jumpTo(Math.min(index, store().deck.slides.length - 1));
  return openDeckPart() === part;
}

/** Resolves to whether the slide is being presented. */
export const presentDeck = (part: DeckPart, index = nextSlideOf(part)): Promise<boolean> =>
  presentOnceOpen(() => openAt(part, index));

export async function presentJoining(): Promise<void> {
  if (await presentDeck('lecture', 0)) navigate({ dialog: 'classCode' });
}

export async function previewDeck(part: DeckPart): Promise<void> {
  if (await openAt(part, nextSlideOf(part))) openRail('slides');
}

export async function openDialogFor(part: DeckPart, dialog: 'handout' | 'share'): Promise<void> {
  if (await openDeck(part)) navigate({ dialog });
}

/** Call this at startup. A server's page reloads into the shared cluster, so a presenter's deck has to be opened again. */
export async function resumeClass(): Promise<void> {
  followClass();
  const part = kept(KEY, 'tab') as DeckPart | undefined;
  if (!part || location.hash !== '') return;
  await whenLoaded(store());
  // The slides then return to the presenter's place by themselves.
  if (store().session.isServed && !openDeckPart()) await openDeck(part);
}
