import { useEffect, useState, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { inlineOf, plainText } from '../../lesson/logic/index.ts';
import { isAnswerHidden } from '../../../protocol/teaching/slide-audience.ts';
import { translate, useLanguage, useTexts, type Language } from '../../../app/i18n/index.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { Button, Icon, Menu } from '../../../app/ui/index.ts';
import { isPlaceholder } from '../logic/placeholders.ts';
import { completeDeck } from './complete-deck.ts';
import { playerOf } from './deck-player.ts';
import { defaultSlideName, currentView } from './current-view.ts';
import { insertSlides, MAX_SLIDES, moveSlide } from './edit.ts';
import { ReadySlides } from './ReadySlides.tsx';
import { SlideFields } from './SlideFields.tsx';
import { lazyAction } from '../../../app/ui/lazy.tsx';
import { present } from './actions.ts';
import { deleteSlide } from '../../../app/state/activities/delete-slide.ts';
import './deck.css';

const saveDeck = lazyAction(() => import('./deck-file.ts').then((module) => module.saveDeck));
const editDeck = lazyAction(() => import('./deck-file.ts').then((module) => module.editDeck));

/** Adds the current view after the slide that is shown, or else at the end. Resolves to its index, or to -1. */
async function addSlide(language: Language): Promise<number> {
  const { deck } = store();
  const { at, shown } = deck.state.getState();
  if (deck.slides.length >= MAX_SLIDES) {
    const message = translate('slides')('tooMany', { limit: MAX_SLIDES });
    return (store().tell({ tone: 'error', key: 'refused', params: { message } }), -1);
  }
  const index = shown ? at + 1 : deck.slides.length;
  await insertSlides(store(), index, [{ ...currentView(), name: defaultSlideName(language) }]);
  // The guide previews the slide, and the clock keeps running.
  deck.state.setState({ at: index, shown: true, open: true, live: false, ran: 0 });
  return index;
}

/** A slide's fields open below its title, where a short column has no room for them. */
const scrollToTop = (item: HTMLElement | null): void => item?.scrollIntoView({ block: 'start' });

const onControlEnter =
  (run: () => void) =>
  (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    run();
  };

/** Lists a presentation's slides next to the stage. Selecting a slide shows it and opens it for editing. */
export function SlidesPanel() {
  const { t } = useTexts('slides');
  const language = useLanguage();
  const { deck, playback } = store();
  const slides = useStore(playback, (state) => state.ownBookmarks);
  const { at, shown, open } = useStore(deck.state);
  useCompletion(slides.some(isPlaceholder));
  // `turn` changes whenever the fields have to start again from the slide.
  const [{ chosen, isNew, turn }, setChoice] = useState({ chosen: -1, isNew: false, turn: 0 });
  const edit = (index: number, isAdded = false): void =>
    setChoice((before) => ({ chosen: index, isNew: isAdded, turn: before.turn + 1 }));
  const add = (): void => void addSlide(language).then((index) => edit(index, true));
  const choose = (index: number): void => void deck.show(index).then(() => edit(index));
  const move = (by: 1 | -1): void => {
    moveSlide(store(), chosen, by);
    setChoice({ chosen: chosen + by, isNew: false, turn });
  };
  // Once the user steps through the slides, an audience may be watching.
  if (chosen >= 0 && at !== chosen) edit(-1);
  const edited = at === chosen ? chosen : -1;
  const hidesAfter = shown && edited < 0 && isAnswerHidden(slides, at, open) ? at : Infinity;
  return (
    <section className="slides" aria-label={t('title')} onKeyDown={onControlEnter(add)}>
      <Button look="primary" onClick={add} aria-keyshortcuts="Control+Enter Meta+Enter">
        <Icon name="build" size={14} />
        {t('add')}
      </Button>
      {slides.length > 0 && (
        <Button onClick={() => (edit(-1), void playerOf(store()).jumpTo(0), present())}>
          <Icon name="present" />
          {t('present')}
        </Button>
      )}
      <ReadySlides />
      {slides.length > 0 && <FileMenu />}
      <p className="rail__hint">{t(slides.length === 0 ? 'hint' : 'selectHint')}</p>
      <ol className="slides__list">
        {slides.map(({ name }, index) => (
          <li
            key={index}
            ref={index === edited ? scrollToTop : undefined}
            className={index === edited ? 'slides__slide slides__slide--chosen' : 'slides__slide'}
          >
            <button
              type="button"
              className="slides__name"
              aria-current={shown && index === at ? 'step' : undefined}
              aria-expanded={index === edited}
              onClick={() => choose(index)}
            >
              <i aria-hidden="true">{index + 1}</i>
              {index > hidesAfter ? <em>{t('hidden')}</em> : <span>{plainText(inlineOf(name))}</span>}
            </button>
            {index === edited && (
              <SlideFields
                key={turn}
                index={index}
                slides={slides}
                isNew={isNew}
                onMove={move}
                onDelete={() => (deleteSlide(store(), index), edit(-1))}
              />
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Completes a deck that was saved before all its slides were made. */
function useCompletion(isIncomplete: boolean): void {
  useEffect(() => void (isIncomplete && completeDeck(store())), [isIncomplete]);
}

function FileMenu() {
  const { t } = useTexts('slides');
  const items = [
    { id: 'handout', label: t('handout'), onSelect: () => navigate({ dialog: 'handout' }) },
    { id: 'save', label: t('save'), onSelect: () => void saveDeck() },
    { id: 'edit', label: t('edit'), onSelect: () => void editDeck() },
  ];
  return (
    <Menu items={items}>
      <Button look="quiet" className="slides__ready">
        {t('files')}
        <Icon name="chevronDown" size={12} />
      </Button>
    </Menu>
  );
}
