import { useEffect, useMemo, useRef, useState, type RefObject } from 'react';
import { useStore } from 'zustand';
import type { Bookmark } from '../../../protocol/index.ts';
import { clockText, formatVirtual, useTexts } from '../../i18n/index.ts';
import { store, isPast, navigate, pageState, viewUs, viewUsEvery, type PlaybackState } from '../../state/index.ts';
import { isRunOfSlides, withClusters } from '../../state/activities/slide-clusters.ts';
import { Button, Slider, usePageClass } from '../../ui/index.ts';
import { Forgotten } from './Forgotten.tsx';
import { stepOf } from './axis.ts';
import { closeLook } from '../../state/time/close-look.ts';
import { scrubFromMarker, scrubUntilRelease } from './scrub.ts';
import { withoutDragSteps, withoutRetries } from './retries.ts';
import { TimeTools } from './TimeTools.tsx';
import { isOwn, useBookmarkText } from './useBookmarkText.ts';
import { useHiddenAfter } from './useHiddenAfter.ts';
import { useTimeKeys } from './useTimeKeys.ts';
import { useZoom } from './useZoom.ts';
import type { Range } from './zoom.ts';
import './timeline.css';
import { watchSize } from '../../ui/watch-size.ts';
import { lazy } from '../../ui/lazy.tsx';

const Lanes = lazy(() => import('./Lanes.tsx').then((module) => module.Lanes));

const Moments = lazy(() => import('./Moments.tsx').then((module) => module.Moments));

const Futures = lazy(() => import('./Futures.tsx').then((module) => module.Futures));

declare module '../../state/navigation/page-state.ts' {
  interface DialogNames {
    moments: true;
    futures: true;
  }
}

const openMoments = (): void => navigate({ dialog: 'moments' });
const closeDialog = (): void => navigate({ dialog: null });

/** The step for one arrow key press. Shift multiplies it by 10. */
const STEP_US = 100_000;

/** Shows the whole run: each lane's activity, the playhead and the bookmarks. Dragging it rewinds. */
export function Timeline() {
  const { t } = useTexts('timeline');
  const { playback } = store();
  const presentUs = useStore(playback, presentOf);
  const earliestUs = useStore(playback, (state) => state.earliestUs);
  const dialog = useStore(pageState, (state) => state.dialog);
  const field = useRef<HTMLDivElement>(null);
  const zoom = useZoom({ fromUs: earliestUs, toUs: presentUs }, field);
  const { range, isWhole } = zoom;
  const instruments = useStore(store().settings, (settings) => settings.instruments);
  useEffect(() => closeLook.setState({ isZoomed: !isWhole }), [isWhole]);
  useTimeKeys(openMoments);
  return (
    <>
      <FuturesButton />
      <section className={instruments ? 'timeline' : 'timeline timeline--slim'} aria-label={t('timeline')}>
        <div className="timeline__names" aria-hidden="true">
          {(['you', 'nodes', 'pods', 'control'] as const).map((lane) => (
            <span key={lane}>{t(`lanes.${lane}`)}</span>
          ))}
        </div>
        <div
          ref={field}
          className="timeline__field"
          onKeyDown={zoom.onKeyDown}
          onPointerDown={(event) => scrubFromMarker(event, range)}
        >
          {instruments && <Lanes {...range} />}
          <Bookmarks {...range} field={field} />
          <OwnBookmarks {...range} />
          <Playhead {...range} presentUs={presentUs} isWhole={isWhole} />
          {isWhole && earliestUs > 0 && <Forgotten earliestUs={earliestUs} />}
        </div>
        <TimeTools onMoments={openMoments} closer={zoom.closer} wider={zoom.wider} isWhole={isWhole} />
        {dialog === 'moments' && <Moments onClose={closeDialog} />}
        {dialog === 'futures' && <Futures onClose={closeDialog} />}
      </section>
    </>
  );
}

/** The only sign of the other futures until the user asks for them. */
function FuturesButton() {
  const { t } = useTexts('timeline');
  const ghosts = useStore(store().playback, (state) => state.ghosts);
  const slides = useStore(store().playback, (state) => state.ownBookmarks);
  const isSlideShown = useStore(store().deck.state, (state) => state.shown);
  const count = ghosts.filter(({ commands }) => !isRunOfSlides(commands, slides)).length;
  if (count === 0 || isSlideShown) return null;
  return (
    <Button
      look="quiet"
      className="time__futures"
      aria-haspopup="dialog"
      onClick={() => navigate({ dialog: 'futures' })}
    >
      {t('futures', { count })}
    </Button>
  );
}

/**
 * Rounds the present up in steps of at most about a pixel on a 1,000-pixel timeline. The step doubles as the run grows,
 * so the result rarely changes.
 */
function presentOf({ nowUs, earliestUs }: PlaybackState): number {
  const stepUs = 200_000 * 2 ** Math.max(0, Math.floor(Math.log2((nowUs - earliestUs) / 200_000_000)));
  return Math.ceil(nowUs / stepUs) * stepUs;
}

/** The displayed time for screen readers, updated at most once per virtual second while the clock runs. */
const everySecond = viewUsEvery(1_000_000);
const spokenUs = (state: PlaybackState): number =>
  isPast(state) || state.clock.paused ? viewUs(state) : everySecond(state);

/** When zoomed in, the playhead shows the exact time, and its drag step scales with the visible range. */
function Playhead({
  fromUs,
  toUs: endUs,
  presentUs,
  isWhole,
}: Range & { readonly presentUs: number; readonly isWhole: boolean }) {
  const { t } = useTexts('timeline');
  const { playback } = store();
  const stepUs = isWhole ? STEP_US : stepOf((endUs - fromUs) / 1_000);
  const shownUs = useStore(playback, isWhole ? spokenUs : viewUsEvery(stepUs));
  const past = useStore(playback, isPast);
  const toUs = Math.max(endUs, fromUs + stepUs);
  const restUs = isWhole ? Math.max(presentUs, fromUs + STEP_US) : shownUs;
  // In the present, the playhead rests at the rounded-up end, slightly ahead of the clock. Measure moves from there
  // relative to the clock.
  const seek = (us: number): void => {
    if (!playback.getState().scrubbing) scrubUntilRelease();
    store().seek(past ? us : playback.getState().nowUs - (restUs - us));
  };
  return (
    <Slider
      className="timeline__slider"
      label={t('timeline')}
      min={fromUs}
      max={toUs}
      step={stepUs}
      value={Math.min(toUs, Math.max(fromUs, past ? shownUs : restUs))}
      valueText={formatVirtual(shownUs)}
      onChange={seek}
      onCommit={() => store().scrub(false)}
    />
  );
}

/** A button that returns to the present. It's outside the timeline so that the timeline doesn't shift during a drag. */
export function ToPresent() {
  const { t } = useTexts('timeline');
  const past = useStore(store().playback, isPast);
  // A lesson's step that looks back returns by itself, and the button would cover its picture.
  const looksBack = useStore(store().lesson, (lesson) => lesson.looksBack);
  usePageClass('shows-to-present', past && !looksBack);
  if (!past || looksBack) return null;
  return (
    <Button look="primary" onClick={() => store().toPresent()} className="to-present">
      {t('present')}
    </Button>
  );
}

const percent = (us: number, { fromUs, toUs }: Range): number => ((us - fromUs) / Math.max(1, toUs - fromUs)) * 100;

const MAX_BOOKMARKS = 40;
/** Of two bookmarks that are closer than this, one would take the other's clicks. */
const APART_PX = 16;
/** The timeline's width until it's measured. */
const WIDEST_PX = 1_400;

/** A new cluster has started by this time. */
const STARTED_US = 30_000_000;

/** The end of the cluster's start-up and of the commands that set it up. Nothing before that gets a marker. */
function useStartUpUs(): number {
  const { playback, session } = store();
  const done = useStore(playback, (state) => state.done);
  const bookmarks = useStore(playback, (state) => state.bookmarks);
  const setUpUs = session.file.commands.at(-done - 1)?.atUs ?? -1;
  const firstOwnUs = bookmarks.find(({ key, atUs }) => isOwn(key) && atUs > setUpUs)?.atUs ?? Infinity;
  return Math.max(setUpUs, Math.min(STARTED_US, firstOwnUs - 1));
}

function Bookmarks({ field, ...range }: Range & { readonly field: RefObject<HTMLElement | null> }) {
  const [width, setWidth] = useState(0);
  useEffect(() => watchSize(field.current!, ([entry]) => setWidth(entry!.contentRect.width)), [field]);
  const apartPercent = (100 * APART_PX) / (width || WIDEST_PX);
  const all = useStore(store().playback, (state) => state.bookmarks);
  const hiddenAfterUs = useHiddenAfter();
  const startUpUs = useStartUpUs();
  const isSliding = useStore(store().playback, (state) => state.sliding);
  const bookmarks = useMemo(() => {
    const { session, branches } = store();
    const { commands } = session.file;
    // A command joins its gesture only when it has finished.
    const later = commands.filter((one) => branches.continuesGesture(one) || (isSliding && one === commands.at(-1)));
    const shown = withoutRetries(all.filter(({ atUs }) => atUs > startUpUs));
    return withoutDragSteps(shown, new Set(later.map(({ atUs }) => atUs)));
  }, [all, startUpUs, isSliding]);
  const placed: { index: number; left: number }[] = [];
  for (let index = bookmarks.length - 1; index >= 0 && placed.length < MAX_BOOKMARKS; index--) {
    const left = percent(bookmarks[index]!.atUs, range);
    if (bookmarks[index]!.atUs > hiddenAfterUs) continue;
    if (left < 0 || left > 100 || placed.some((other) => Math.abs(other.left - left) < apartPercent)) continue;
    placed.push({ index, left });
  }
  return placed
    .reverse()
    .map(({ index, left }) => <BookmarkFlag key={index} bookmark={bookmarks[index]!} left={left} />);
}

function BookmarkFlag({ bookmark, left }: { readonly bookmark: Bookmark; readonly left: number }) {
  const { t } = useTexts('timeline');
  const textOf = useBookmarkText();
  // Memoized, because the position changes as the run grows but the label doesn't.
  const label = useMemo(
    () => t('bookmark', { time: clockText(bookmark.atUs), what: textOf(bookmark) }),
    [bookmark, t, textOf],
  );
  const own = isOwn(bookmark.key);
  return (
    <button
      type="button"
      className={`timeline__bookmark timeline__bookmark--${own ? 'own' : 'cluster'}`}
      style={{ translate: `${left}cqi` }}
      aria-label={label}
      title={label}
      // Seek to just after the bookmark, so that its effect is visible.
      onClick={() => store().seek(bookmark.atUs + 1_000)}
    />
  );
}

/** The user's own bookmarks, with their names. */
function OwnBookmarks(range: Range) {
  const { t } = useTexts('timeline');
  const bookmarks = useStore(store().playback, (state) => state.ownBookmarks);
  const { at, shown } = useStore(store().deck.state);
  const slides = withClusters(bookmarks);
  return slides.map(({ atUs, name, cluster }, index) => {
    const left = percent(atUs, range);
    // A later slide's title or time could give an answer away.
    if (left < 0 || left > 100 || (shown && index > at) || cluster !== slides[Math.max(0, at)]?.cluster) return null;
    const label = t('bookmark', { time: clockText(atUs), what: name });
    return (
      <button
        key={index}
        type="button"
        className="timeline__bookmark timeline__bookmark--named"
        style={{ translate: `${left}cqi` }}
        aria-label={label}
        title={label}
        onClick={() => void store().deck.show(index)}
      />
    );
  });
}
