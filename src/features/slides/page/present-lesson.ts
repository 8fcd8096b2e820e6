import { createStore } from 'zustand/vanilla';
import type { OwnBookmark, SessionFile } from '../../../protocol/index.ts';
import {
  answerShownBy,
  keepsPanel,
  findEntry,
  type LoadedLesson,
  loadLesson,
  textIn,
} from '../../lesson/page/index.ts';
import { startAndWait } from './deck-clusters.ts';
import { translate } from '../../../app/i18n/index.ts';
import { withClusters, withSharedClusters } from '../../../app/state/activities/slide-clusters.ts';
import { navigate, SCRIPTED, store, type Notice } from '../../../app/state/index.ts';
import { closePane } from '../../../app/shell/column/panes.ts';
import { askedQuestion } from '../../../app/state/navigation/asked-question.ts';
import { noteMoment } from '../../../app/export/note-moment.ts';
import { enterFullScreen, leaveFullScreen } from '../../../app/ui/index.ts';
import { tidySlide } from '../logic/read.ts';
import { isPlaceholder } from '../logic/placeholders.ts';
import { insertSlides, MAX_SLIDES } from './edit.ts';
import { playedStep, shownFigure } from './figure.ts';
import { cutAt } from '../../../protocol/teaching/slide-audience.ts';
import { slidesOfLesson, startOfDeck, type MadeSlides, type MakeOptions } from './of-lesson.ts';
import { markCluster, returnToCluster } from '../../../app/state/activities/activity-switch.ts';
import { noteVisit } from '../../../app/state/navigation/cluster-visit.ts';
import { startSession, whenLoaded } from '../../../app/state/time/waiting.ts';
import { parseSessionFile } from '../../../protocol/sessions/session-file.ts';
import { isDeck, type Visit } from '../../lesson/logic/index.ts';

/** Something that slides can be made of. */
export interface SlideSource {
  readonly title: string;
  readonly make: (options: MakeOptions) => Promise<MadeSlides>;
}

/** The slides that are being made, if any. */
export const making = createStore<{ title: string; fraction: number; cancel: () => void } | undefined>()(
  () => undefined,
);

const tell = (tone: Notice['tone'], message: string, action?: Notice['action']): void =>
  store().tell({ tone, key: 'refused', params: { message }, action });

/** `lesson` is a loaded lesson, the ID of a built-in one or the key of an own one. */
export function lessonSource(
  lesson: LoadedLesson | string,
  slidesOf: typeof slidesOfLesson = slidesOfLesson,
): SlideSource {
  const { language } = store().settings.getState();
  return {
    title: typeof lesson === 'string' ? (findEntry(lesson)?.title[language] ?? lesson) : textIn(lesson, language).title,
    make: async (options) => {
      const loaded = typeof lesson === 'string' ? await loadLesson(lesson) : lesson;
      if (!loaded) throw new RangeError('unknown lesson');
      return slidesOf(store(), loaded, options);
    },
  };
}

/** Resolves to no slides after a failure, which it reports, or if the user canceled or opened another session. */
async function make({ title, make }: SlideSource): Promise<readonly OwnBookmark[]> {
  const { settings, session } = store();
  const { present } = session.saved;
  const controller = new AbortController();
  const { signal } = controller;
  const cancel = (): void => controller.abort();
  const onProgress = (fraction: number): void => making.setState({ title, fraction, cancel }, true);
  making.getState()?.cancel();
  onProgress(0);
  try {
    const { slides, stuckAt } = await make({ language: settings.getState().language, signal, onProgress });
    if (signal.aborted || session.saved.present !== present) return [];
    if (stuckAt !== undefined) tell('error', translate('slides')('stuck', { title, step: stuckAt + 1 }));
    return slides;
  } catch {
    if (!signal.aborted) tell('error', translate('slides')('failed', { title }));
    return [];
  } finally {
    if (making.getState()?.cancel === cancel) making.setState(undefined, true);
  }
}

/** A session that has these slides. The only cluster of a complete deck is the session's own. */
function sessionOf(slides: readonly OwnBookmark[]): SessionFile {
  const { cluster, ...first } = slides[0]!;
  const stored = withSharedClusters(slides);
  const bookmarks = stored.slice(1).some((slide) => slide.cluster ?? isPlaceholder(slide))
    ? stored
    : stored.with(0, first);
  return { version: 1, ...cluster!, bookmarks };
}

/** Opens slides as a session of their own. The session that was open stays in the list of sessions. */
async function openDeck(slides: readonly OwnBookmark[]): Promise<boolean> {
  const { deck } = store();
  await deck.load();
  store().activity.endLesson();
  navigate({ mode: 'stage' });
  if (!(await startAndWait(store(), sessionOf(slides)))) return false;
  await deck.show(0);
  return true;
}

/** Opens the saved session with this ID in this browser only, unless it's open. Resolves to whether it has slides. */
export async function openSavedDeck(id: string): Promise<boolean> {
  const { session, deck } = store();
  if (id !== session.saved.present) {
    const read = await session.saved.read(id).catch(() => undefined);
    const file = parseSessionFile(read?.session);
    if (!file.ok) return false;
    store().activity.endLesson();
    navigate({ mode: 'stage' });
    const origin = session.isServed ? 'lesson' : undefined;
    if (!(await startSession(store(), file.value, { place: read?.place, origin, paused: true }))) return false;
    await whenLoaded(store());
  }
  return deck.slides.length > 0;
}

/** Like `make`, with a notice that stays while it works. */
async function makeWithNotice(
  source: SlideSource,
  notice: 'making' | 'figure.preparing' = 'making',
): Promise<readonly OwnBookmark[]> {
  const { notices } = store();
  const params = { message: translate('slides')(notice, { title: source.title }) };
  const id = notices.getState().tell({ tone: 'info', key: 'refused', params, stays: true });
  return make(source).finally(() => notices.getState().dismiss(id));
}

/** Opens a lesson as a deck at its first slide, and resolves to whether it did. Tells the user about a failure. */
export async function presentLesson(lesson: LoadedLesson | string): Promise<boolean> {
  const source = lessonSource(
    typeof lesson === 'string' ? ((await findLesson(lesson)) ?? lesson) : lesson,
    startOfDeck,
  );
  const slides = await makeWithNotice(source);
  return slides.length > 0 && openDeck(slides);
}

/** Presents the slide that `open` shows. Resolves to false if that fails. Call it from a user gesture. */
export async function presentOnceOpen(open: () => Promise<boolean>): Promise<boolean> {
  // Browsers allow full screen only right after a click, and the slide can take longer.
  void enterFullScreen();
  if (!(await open())) return (void leaveFullScreen(), false);
  closePane('rail');
  navigate({ presenting: true });
  return true;
}

/** `make` reports a failed download. */
export const findLesson = (key: string): Promise<LoadedLesson | undefined> => loadLesson(key).catch(() => undefined);

/** The session for `#slides=ID`. If there is none, shows a notice and resolves to undefined. */
export async function deckNamed(name: string): Promise<SessionFile | undefined> {
  const lesson = await findLesson(name);
  if (!lesson) return void store().tell({ tone: 'error', key: 'link-unknown.lesson', params: { name } });
  const slides = await makeWithNotice(lessonSource(lesson, startOfDeck));
  return slides.length > 0 ? sessionOf(slides) : undefined;
}

/** A figure's cluster runs this long after its moment, so that a message on the stage can arrive. */
const FIGURE_TAIL_US = 100_000;

/** Plays a lesson up to a step, with a notice. `made` is that step's slide, if it was reached. */
export async function playUntil(
  lesson: LoadedLesson,
  index: number,
): Promise<{ made: OwnBookmark | undefined; visits: readonly Visit[] }> {
  const { title, make } = lessonSource(lesson);
  let visits: readonly Visit[] = [];
  const until = { count: index + 1, onVisits: (played: readonly Visit[]) => void (visits = played) };
  // The open cluster is about to be replaced, and drawing it would slow the preparation down.
  const resume = store().holdTime();
  const { present } = store().session.saved;
  const slides = await makeWithNotice({ title, make: (options) => make({ ...options, ...until }) }, 'figure.preparing');
  if (store().session.saved.present === present) resume();
  return { made: slides[index], visits };
}

/** The session that shows one step by itself. `link` opens the whole lesson. Tells the user about a failure. */
export async function figureOf(lesson: LoadedLesson, index: number, link: string): Promise<SessionFile | undefined> {
  const { ready, clock } = store().playback.getState();
  const returnToMoment = noteMoment();
  const { reopen } = answerShownBy(lesson.key, lesson.steps[index]!.id) ? askedQuestion.getState() : {};
  const { made, visits } = await playUntil(lesson, index);
  const session = made && figureSession(lesson, index, link, made, visits);
  // The browser's Back button returns to the cluster that was open, if there was one.
  if (session && ready && !store().options.embedded)
    noteVisit(store(), session, clock.paused, () => returnToMoment().then(reopen));
  return session;
}

/** The session for a step whose slide has been `made`. It becomes the figure that is shown. */
export function figureSession(
  lesson: LoadedLesson,
  index: number,
  link: string,
  made: OwnBookmark,
  visits: readonly Visit[],
): SessionFile {
  // No other slide is there to reveal a prediction, so it becomes a question.
  const { notes: _, predict: _predict, reveal: _reveal, cluster, panel, ...rest } = made;
  // An embed's author chooses its panels.
  const hasPanel = isDeck(lesson) || store().options.embedded || keepsPanel(lesson, index);
  const { atUs, name, message, show, view, subject } = rest;
  // Without the guide, there is nowhere to ask a question or to run a command.
  const isBare = store().options.embedded === true && store().settings.getState().columnCollapsed;
  // Someone who comes from a short answer has asked a question, and doesn't want one back. It's the last paragraph.
  const asked = answerShownBy(lesson.key, lesson.steps[index]!.id);
  const scene = { atUs, name, message, show, view, subject };
  const told = asked && rest.choices ? tidySlide({ ...scene, text: rest.text?.replace(/\n\n.*$/, '') }) : rest;
  const slide = isBare ? tidySlide(scene) : { ...told, ...(panel && hasPanel && { panel }) };
  const previousUs = visits.slice(0, index).findLast(({ us }) => us < atUs)?.us;
  // Pods would otherwise glide over from the Cluster view as the figure appears.
  if (isBare) navigate({ view, subject }, SCRIPTED);
  const playheadUs = slide.atUs + FIGURE_TAIL_US;
  shownFigure.setState(
    {
      slide,
      title: lessonSource(lesson).title,
      link,
      asked,
      opensComparison: lesson.steps[index]!.compare === 'open',
      playsFromUs: isBare ? (previousUs ?? atUs) : asked && previousUs,
      played: visits[index] && playedStep(lesson, index, visits, !isBare && !asked),
    },
    true,
  );
  return sessionOf([{ ...slide, cluster: { ...cutAt(cluster!, slide.atUs), playheadUs } }]);
}

/** Inserts slides after the current one, or else at the end, and shows the first. A notice offers to undo that. */
export async function insertFrom(source: SlideSource): Promise<void> {
  const { deck, session } = store();
  const added = await make(source);
  const t = translate('slides');
  if (added.length === 0) return;
  if (deck.slides.length + added.length > MAX_SLIDES) return tell('error', t('tooMany', { limit: MAX_SLIDES }));
  const inserted = t('inserted', { count: added.length, title: source.title });
  if (deck.slides.length === 0) {
    const before = markCluster(store());
    if (!(await openDeck(added))) return;
    return tell('info', inserted, { label: 'undo', run: () => void returnToCluster(store(), before) });
  }
  const { at } = deck.state.getState();
  const index = at < 0 ? deck.slides.length : at + 1;
  store().activity.endLesson();
  await insertSlides(store(), index, added);
  await deck.show(index);
  const { present } = session.saved;
  const run = (): void => void (session.saved.present === present && removeSlides(added, index));
  tell('info', inserted, { label: 'undo', run });
}

/** Takes inserted slides out again. They are found by their moments, so edits made since then don't matter. */
function removeSlides(added: readonly OwnBookmark[], index: number): void {
  const { deck } = store();
  const slides = withClusters(deck.slides);
  const left = [...added];
  const isAdded = ({ atUs, cluster }: OwnBookmark, at: number): boolean => {
    const seed = cluster?.seed ?? deck.cluster().seed;
    const found = at < index ? -1 : left.findIndex((slide) => slide.atUs === atUs && slide.cluster!.seed === seed);
    return found >= 0 && left.splice(found, 1).length > 0;
  };
  deck.put(slides.filter((slide, at) => !isAdded(slide, at)));
  deck.state.setState({ at: -1, shown: false, open: true });
  void deck.show(index - 1);
}
