import { useState } from 'react';
import { useStore } from 'zustand';
import { shop, type OwnBookmark } from '../../../protocol/index.ts';
import { randomSeed } from '../../../app/state/activities/start-shop.ts';
import { startAndWait } from './deck-clusters.ts';
import { parseSessionFile } from '../../../protocol/sessions/session-file.ts';
import { useSavedList } from '../../../app/kit/useSavedList.tsx';
import { store } from '../../../app/state/index.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { openRail } from '../../../app/shell/column/panes.ts';
import { TeachSection } from '../../../app/shell/teach/TeachSection.tsx';
import { Button } from '../../../app/ui/index.ts';
import { pickLesson } from '../../lesson/page/editor/index.ts';
import { LessonDialog } from './LessonDialog.tsx';
import { playerOf } from './deck-player.ts';
import { openSavedDeck, presentLesson, presentOnceOpen } from './present-lesson.ts';

async function browse(key: string): Promise<void> {
  if (await presentLesson(key)) openRail('slides');
}

interface SavedDeck {
  readonly id: string;
  readonly savedAtMs: number;
  readonly slides: readonly OwnBookmark[];
}

/** The saved sessions that have slides, the latest first. */
async function savedDecks(): Promise<SavedDeck[]> {
  const { session } = store();
  const entries = (await session.saved.list()).filter(({ disposable }) => !disposable);
  const files = await Promise.all(entries.map(({ id }) => session.saved.peek(id).then(parseSessionFile)));
  return files.flatMap((file, at) =>
    file.ok && file.value.bookmarks?.length ? { ...entries[at]!, slides: file.value.bookmarks } : [],
  );
}

async function browseSaved(id: string): Promise<void> {
  if (!(await openSavedDeck(id))) return;
  await playerOf(store()).jumpTo(0);
  openRail('slides');
}

/** A session has one deck, so a second deck starts in a new cluster. The first stays in the list. */
async function startDeck(): Promise<void> {
  if (store().deck.slides.length === 0 || (await startAndWait(store(), { ...shop, seed: randomSeed() })))
    openRail('slides');
}

/** The Teach panel's section for any other deck: a lesson, a file, a new one, or one that is saved in this browser. */
export function TeachSlides() {
  const [{ t }, { t: tSessions }] = [useTexts('teachSlides'), useTexts('sessions')];
  const language = useLanguage();
  const [isChoosing, setChoosing] = useState(false);
  const { list: decks, status } = useSavedList(savedDecks);
  const hasSlides = useStore(store().playback, (state) => state.ownBookmarks.length > 0);
  const actions = [
    { label: t('open'), run: browse },
    { label: t('present'), run: (key: string) => presentOnceOpen(() => presentLesson(key)) },
  ];
  return (
    <TeachSection title={t('title')}>
      <p>{t('about')}</p>
      <Button aria-haspopup="dialog" onClick={() => setChoosing(true)}>
        {t('choose')}
      </Button>
      <Button onClick={() => pickLesson((key) => void browse(key))}>{t('file')}</Button>
      <Button onClick={() => void startDeck()}>{t('make')}</Button>
      {hasSlides && <Button onClick={() => openRail('slides')}>{t('edit')}</Button>}
      {status}
      {decks.map(({ id, slides, savedAtMs }) => (
        <button key={id} type="button" className="link teach__deck" onClick={() => void browseSaved(id)}>
          {tSessions('slides', { count: slides.length, first: slides[0]!.name })} ·{' '}
          {new Date(savedAtMs).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' })}
        </button>
      ))}
      {isChoosing && <LessonDialog actions={actions} onClose={() => setChoosing(false)} />}
    </TeachSection>
  );
}
