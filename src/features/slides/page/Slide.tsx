import { useEffect } from 'react';
import { useStore } from 'zustand';
import { audienceSlide, isPrediction } from '../../../protocol/teaching/slide-audience.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { DocumentView } from '../../../app/guide/document/DocumentView.tsx';
import { compact, type Block, type GuideDocument } from '../../../app/guide/document/model.ts';
import { isPlaceholder } from '../logic/placeholders.ts';
import { slideContent } from './blocks.ts';
import { commandsOn, pressButton, pressNth } from './buttons.ts';
import { figureDocument, figureShownBy, shownFigure } from './figure.ts';
import { useHiddenCountdowns } from './useHiddenCountdowns.ts';
import { useSlide } from './useSlide.ts';
import { playerOf } from './deck-player.ts';
import { contextOf } from './slide-context.ts';
import { useComparison, useSubjects } from './slide-stage.ts';
import { VoteControls } from './VoteControls.tsx';
import { usePoll } from './votes.ts';
import { FieldSlider, WhatHappened } from '../../lesson/page/index.ts';
import { useControlValue } from './present/useControlValue.ts';
import { hasLeftSlide } from './present/controls.ts';
import './deck.css';

/** Shows the current slide in the guide. */
export function Slide({ presenting }: { readonly presenting: boolean }) {
  const { t } = useTexts('slides');
  const { t: tGuide } = useTexts('guide');
  const language = useLanguage();
  const { deck, playback } = store();
  const { at, open, ran = 0 } = useStore(deck.state);
  const slides = useStore(playback, (state) => state.ownBookmarks);
  const [slide, visible, total] = [slides[at], audienceSlide(slides, at, open), slides.length];
  const [votes, revealedVotes] = [usePoll(visible?.question), usePoll(visible?.revealed)];
  // The slide's own command or slider is part of it.
  const isOffScript = useControlValue(hasLeftSlide) && presenting && ran === 0 && !slide?.slider;
  const figure = useStore(shownFigure, () => figureShownBy(slides));
  useSubjects(figure?.played?.context ?? contextOf(slides, at));
  useComparison(figure?.opensComparison === true);
  useHiddenCountdowns(slides, at);
  useEffect(() => void (playerOf(store()).press = (one, nth) => pressNth(store(), one, nth)), []);
  if (!slide || !visible) return null;
  const isLast = at === total - 1 && open && ran >= commandsOn(slide).length;
  const leave = (): void => deck.leave();
  const isAnswered = open && !isPrediction(slides, at);
  const { title, blocks: text } = slideContent(visible, language, {
    run: (block) => void playerOf(store()).inTurn(() => pressButton(store(), block)),
    // Votes would sway those who haven't answered yet.
    votes: isAnswered || votes?.closed ? votes : undefined,
    revealedVotes,
  });
  const hasNumbers = slide.show?.includes('steps') && !visible.question;
  const { slider } = slide;
  const blocks = compact<Block>(
    ...text,
    slider && { kind: 'figure', id: `slider ${at}`, content: <FieldSlider slider={slider} label={slider.label} /> },
    hasNumbers && { kind: 'figure', content: <WhatHappened /> },
  );
  const ending = compact<Block>(
    votes && !isAnswered && { kind: 'figure', id: 'vote', content: <VoteControls poll={votes} /> },
    isLast && !presenting && { kind: 'actions', actions: [{ label: t('explore'), run: leave }] },
  );
  const ready = total - slides.filter(isPlaceholder).length;
  const document: GuideDocument = {
    source: 'slides',
    label: t('place', { at: at + 1, count: total }),
    eyebrow: ready < total && !presenting ? t('pending.progress', { ready }) : t('title'),
    ...(isOffScript && { notice: t('left') }),
    progress: { current: at + 1, total, label: tGuide('progress', { current: at + 1, total }) },
    step: { id: String(at), title, blocks: [...blocks, ...ending] },
    back: { label: tGuide('back'), run: at > 0 ? () => void deck.walk(-1) : undefined },
    next: { label: tGuide('next'), run: isLast ? undefined : () => void deck.walk(1) },
    // An embedded page has no way back to its slides.
    leave: presenting || store().options.embedded ? undefined : { label: t('leave'), run: leave },
  };
  const replay = (fromUs?: number): void =>
    void (fromUs === undefined ? deck.show(0) : playerOf(store()).playFrom(fromUs));
  return <DocumentView document={figureDocument(slides, { title, blocks }, language, replay) ?? document} />;
}

/** Hides the stage until the next key press or click. */
export function SlideCover() {
  const { t } = useTexts('slides');
  const shown = useSlide();
  if (!shown?.slide.covered || shown.open) return null;
  return (
    <button type="button" className="slide__cover" onClick={() => store().deck.open()}>
      {t('uncover')}
    </button>
  );
}
