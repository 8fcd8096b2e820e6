import type { OwnBookmark } from '../../../protocol/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import type { Store } from '../../../app/state/index.ts';
import { withClusters } from '../../../app/state/activities/slide-clusters.ts';
import { when } from '../../../app/state/time/waiting.ts';
import { loadLesson, textIn } from '../../lesson/page/index.ts';
import { isPlaceholder, pendingStepOf } from '../logic/placeholders.ts';
import { tidySlide } from '../logic/read.ts';
import { contains } from './deck-clusters.ts';
import { slidesOfLesson } from './of-lesson.ts';

const jobs = new WeakMap<Store, { readonly signal: AbortSignal; readonly done: Promise<void> }>();

/** Replaces the placeholders of the slides in `made`. Other slides keep their edits, and share the longer recording. */
function merge({ deck }: Store, lessonKey: string, made: readonly OwnBookmark[]): void {
  const recording = made[0]?.cluster;
  if (!recording) return;
  const merged = (slide: OwnBookmark): OwnBookmark => {
    const step = pendingStepOf(slide);
    const ready = step?.lessonKey === lessonKey && made[step.index];
    // Editing a question can change which slide reveals its answer.
    if (ready) return tidySlide({ ...ready, reveal: slide.reveal });
    const { cluster = deck.cluster() } = slide;
    const isPart = cluster.playheadUs <= recording.playheadUs && contains(recording, cluster);
    return isPart ? { ...slide, cluster: recording } : slide;
  };
  deck.put(withClusters(deck.slides).map(merged));
}

async function record(store: Store, lessonKey: string, controller: AbortController): Promise<void> {
  const { deck, playback, session, settings } = store;
  const [{ present }, { language }, { signal }] = [session.saved, settings.getState(), controller];
  const isPending = (slide: OwnBookmark): boolean => pendingStepOf(slide)?.lessonKey === lessonKey;
  const abortIfLeft = (): void => {
    if (session.saved.present !== present || !deck.slides.some(isPending)) controller.abort();
  };
  const onSlides = (made: readonly OwnBookmark[]): void => {
    abortIfLeft();
    signal.throwIfAborted();
    merge(store, lessonKey, made);
  };
  signal.addEventListener('abort', playback.subscribe(abortIfLeft));
  const lesson = await loadLesson(lessonKey);
  if (!lesson) return;
  const { slides, stuckAt } = await slidesOfLesson(store, lesson, { language, signal, onSlides });
  onSlides(slides);
  if (stuckAt === undefined) return;
  const { at } = deck.state.getState();
  const removedBefore = deck.slides.slice(0, at + 1).filter(isPending).length;
  deck.put(withClusters(deck.slides).filter((slide) => !isPending(slide)));
  deck.state.setState({ at: at - removedBefore });
  const message = translate('slides')('stuck', { title: textIn(lesson, language).title, step: stuckAt + 1 });
  store.tell({ tone: 'error', key: 'refused', params: { message } });
}

/**
 * Makes the slides that the open deck has placeholders for, unless that is under way. Opening another session cancels
 * it. After a failure the placeholders stay, and the next call tries again.
 */
export function completeDeck(store: Store): Promise<void> {
  const job = jobs.get(store);
  if (job && !job.signal.aborted) return job.done;
  const step = pendingStepOf(store.deck.slides.find(isPlaceholder));
  if (!step) return Promise.resolve();
  const controller = new AbortController();
  const end = (): void => controller.abort();
  const done = record(store, step.lessonKey, controller).then(end, end);
  jobs.set(store, { signal: controller.signal, done });
  return done;
}

/**
 * Shows a notice until the slide at `index`, or else every slide, has been made or has failed. Resolves to false if
 * another session was opened meanwhile.
 */
export async function waitForSlides(store: Store, index?: number): Promise<boolean> {
  const { deck, notices, session } = store;
  const { present } = session.saved;
  const isReady = (): boolean => !deck.slides.some((slide, at) => at === (index ?? at) && isPlaceholder(slide));
  if (isReady()) return true;
  const t = translate('slides');
  const message = index === undefined ? t('pending.all') : t('pending.one', { at: index + 1 });
  const notice = notices.getState().tell({ tone: 'info', key: 'refused', params: { message }, stays: true });
  await Promise.race([completeDeck(store), when(store, isReady)]);
  notices.getState().dismiss(notice);
  if (session.saved.present !== present) return false;
  if (!isReady()) store.tell({ tone: 'error', key: 'refused', params: { message: t('pending.failed') } });
  return true;
}
