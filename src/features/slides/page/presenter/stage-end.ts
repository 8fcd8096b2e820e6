import type { MarkRecord } from '../../../../protocol/index.ts';
import { isAnswerHidden } from '../../../../protocol/teaching/slide-audience.ts';
import { translate, whyText } from '../../../../app/i18n/index.ts';
import { store, isNews, isPast, viewUs } from '../../../../app/state/index.ts';
import { channelOf, type Happening, type NotesWord, type StageWord } from './channel.ts';
import { walk } from './walk.ts';
import { canWatchAgain, goToSlide, hasLeftSlide, isPlaying, watchAgain } from '../present/controls.ts';
import { outlineOf } from '../present/outline.ts';
import { askedPoll, stepPoll } from '../votes.ts';
import { playerOf } from '../deck-player.ts';
import { notedQuestion } from './question.ts';

const SAY_MS = 400;
const TOLD = 8;
const LOOK_BACK_US = 3_600_000_000;

/** Controls the QR code over the stage, which only the main page can show. */
export interface ClassCode {
  readonly isShown: () => boolean;
  readonly show: (shown: boolean) => void;
}

/** Sends the page's state to the presenter window and handles its requests until the page closes. */
export function connectNotes(id: string, code: ClassCode): void {
  const channel = channelOf(id);
  const say = (): void => channel.postMessage(wordOf(code));
  channel.onmessage = ({ data }: MessageEvent<NotesWord>) => {
    obey(data, code);
    say();
  };
  setInterval(say, SAY_MS);
}

function obey(word: NotesWord, code: ClassCode): void {
  switch (word.type) {
    case 'clock':
      return store().clock(word.command);
    case 'walk':
      return walk(word.by);
    case 'jump':
      return goToSlide(store(), word.number);
    case 'pause':
      return void playerOf(store()).togglePause();
    case 'again':
      return watchAgain(store());
    case 'return':
      return void playerOf(store()).restore();
    case 'vote':
      return stepPoll(askedPoll(store()));
    case 'code':
      return code.show(word.shown);
    case 'hello':
  }
}

function wordOf(code: ClassCode): StageWord {
  const state = store().playback.getState();
  const { language, theme } = store().settings.getState();
  const { mode, speed } = state.clock;
  return {
    type: 'stage',
    language,
    theme,
    cluster: state.topology?.name ?? '',
    us: viewUs(state),
    past: isPast(state),
    paused: !isPlaying(store()),
    tempo: mode === 'fixed' ? String(speed || state.fixedSpeed) : mode,
    happened: happened(),
    lesson: lessonOf(),
    slide: slideOf(),
    code: code.isShown(),
  };
}

function happened(): Happening[] {
  const { language } = store().settings.getState();
  const us = viewUs(store().playback.getState());
  const marks = store()
    .marks.between(us - LOOK_BACK_US, us)
    .filter(isNews);
  return marks
    .slice(-TOLD)
    .reverse()
    .map((mark) => ({ us: mark.atUs, text: textOf(mark, language) }));
}

const textOf = (mark: MarkRecord, language: 'en' | 'ko'): string =>
  mark.kind === 'why' ? whyText(language, mark.method, mark.params, mark) : `${mark.method} ${mark.about}`.trim();

function slideOf(): StageWord['slide'] {
  const { deck } = store();
  const { at, open } = deck.state.getState();
  const slide = deck.slides[Math.max(0, at)];
  if (!slide) return null;
  const next = at < 0 ? slide : deck.slides[at + 1];
  return {
    at: at + 1,
    count: deck.slides.length,
    name: at < 0 ? '' : slide.name,
    notes: at < 0 ? '' : (slide.notes ?? ''),
    outline: outlineOf(deck.slides, playerOf(store()).seen),
    question: notedQuestion(store()),
    canWatchAgain: canWatchAgain(store()),
    hasLeft: hasLeftSlide(store()),
    // This window may be on a mirrored screen.
    next: next ? (isAnswerHidden(deck.slides, at, open) ? translate('slides')('hidden') : next.name) : null,
  };
}

/** The title of the lesson's current step and of the next one. */
function lessonOf(): StageWord['lesson'] {
  const { id, step, steps, titles } = store().lesson.getState();
  if (id === '' || !titles) return null;
  const count = steps + 1;
  return { title: titles.lesson, step: step + 1, steps: count, text: titles.step, next: titles.next || null };
}
