import { closePane, showGuide } from '../../../app/shell/column/panes.ts';
import { hasLesson, type Store } from '../../../app/state/index.ts';
import type { ServerFeed } from '../../../app/state/activities/server-feed.ts';
import { pollsOf } from '../logic/polls.ts';
import { classroomState, showSharedForNow } from './state.ts';

/** Shows the presenter's slide to students and read-only viewers while they view the shared cluster. */
export function followSlides(store: Store, feed: ServerFeed): void {
  let followed = '';
  const update = (): void => {
    const { deck, readOnly, class: view } = feed.getState();
    const isAudience = view ? view.role !== 'teacher' : readOnly === true;
    const slide = isAudience && store.session.isServed ? deck?.slides[deck.at] : undefined;
    const key = slide ? `${deck!.at} ${deck!.open} ${deck!.poll?.round}` : '';
    if (key === followed) return;
    const isFirst = followed === '';
    followed = key;
    classroomState.setState(({ showsShared }) => ({
      followsSlide: slide !== undefined,
      showsShared: showsShared === 'always' ? 'always' : 'no',
    }));
    if (!slide || hasLesson(store.activity.current)) return;
    // Once the slides have begun, a student who is using the terminal or another panel is interrupted only by a question.
    if (!isFirst && !pollsOf(deck!).asked && document.activeElement?.closest('.drawer--open')) return;
    closePane('drawer');
    showGuide();
  };
  feed.subscribe(update);
  // The panels and the inspector are about the shared cluster.
  store.settings.subscribe(({ drawerOpen }, before) => drawerOpen && !before.drawerOpen && showSharedForNow());
  store.transcript.subscribe(({ offered }, before) => offered !== before.offered && showSharedForNow());
  store.playback.subscribe(({ topology }, before) => topology !== before.topology && queueMicrotask(update));
  update();
}
