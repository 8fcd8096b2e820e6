import { exportFile } from '../../../app/export/exports.ts';
import { deckFile } from '../logic/write.ts';
import { bytesOf, MAX_IMAGE_BYTES, MAX_LESSON_BYTES, splitImages } from '../../lesson/logic/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import { replaceDrafts } from '../../lesson/page/editor/index.ts';
import { waitForSlides } from './complete-deck.ts';
import { openCluster } from './deck-clusters.ts';
import { navigate, store } from '../../../app/state/index.ts';

/** The deck as a lesson file. Resolves to undefined if it was closed, or after reporting that it is too large. */
async function source(): Promise<string | undefined> {
  const { deck, settings } = store();
  if (!(await waitForSlides(store()))) return undefined;
  const text = deckFile(deck.slides, await openCluster(store()), settings.getState().language);
  const parts = splitImages(text);
  const hasRoomForImages = bytesOf(parts.images) <= MAX_IMAGE_BYTES;
  if (hasRoomForImages && new Blob([parts.text]).size <= MAX_LESSON_BYTES) return text;
  const t = translate('slides');
  const message = hasRoomForImages
    ? t('tooLarge', { limit: MAX_LESSON_BYTES / 1_024 })
    : t('imagesTooLarge', { limit: MAX_IMAGE_BYTES / 1_024 });
  return void store().tell({ tone: 'error', key: 'refused', params: { message } });
}

export async function saveDeck(): Promise<void> {
  const text = await source();
  if (text !== undefined) await exportFile(`${/^id: '?([a-z0-9-]+)/m.exec(text)![1]}.md`, text);
}

/** Opens the deck in the lesson editor. What was there moves to its drafts. */
export async function editDeck(): Promise<void> {
  const text = await source();
  if (text === undefined) return;
  replaceDrafts({ source: text, translation: '' }, 'file');
  navigate({ dialog: 'lessonEditor' });
}
