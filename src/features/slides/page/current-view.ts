import type { OwnBookmark } from '../../../protocol/index.ts';
import { formatVirtual, whyText, type Language } from '../../../app/i18n/index.ts';
import { store, isNews, isPast, viewUs } from '../../../app/state/index.ts';
import { viewFields } from '../../../app/state/navigation/stage-view.ts';

/** Events older than this aren't used as slide names. */
const NEWS_US = 20_000_000;

/**
 * Captures the current view as a slide: the time, the stage's view, the selection, the open panel, the story, and the
 * speed if the user chose one.
 */
export function currentView(): Omit<OwnBookmark, 'name'> {
  const { playback, selection, settings, storyPlayer, replay } = store();
  const state = playback.getState();
  const { selected, view } = selection.getState();
  const { drawerOpen, drawerPanel } = settings.getState();
  const { story } = storyPlayer.state.getState();
  const runs = isPast(state) ? replay.playing.getState() : !state.clock.paused;
  return {
    atUs: Math.round(viewUs(state)),
    ...(selected ? { selected: { ...selected, view } } : {}),
    ...(drawerOpen ? { panel: drawerPanel } : {}),
    ...(story ? { story: { id: story.id, about: story.about } } : viewFields(store().view.getState())),
    ...(runs && state.clock.mode === 'fixed' ? { tempo: state.fixedSpeed } : {}),
  };
}

/** The default slide name: the most recent event, or else the time. */
export function defaultSlideName(language: Language): string {
  const us = viewUs(store().playback.getState());
  const last = store().marks.lastBefore(us, (mark) => mark.kind === 'why' && isNews(mark));
  if (!last || last.atUs < us - NEWS_US) return formatVirtual(us).slice(0, 8);
  return whyText(language, last.method, last.params, last);
}
