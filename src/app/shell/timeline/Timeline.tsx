import { useCallback, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Bookmark } from '../../../protocol/index.ts';
import { formatVirtual, useTexts } from '../../i18n/index.ts';
import { store, isPast, viewUs, viewUsEvery, type PlaybackState } from '../../state/index.ts';
import { withClusters } from '../../state/slide-clusters.ts';
import { Button, Slider } from '../../ui/index.ts';
import { Forgotten } from './Forgotten.tsx';
import { stepOf } from './axis.ts';
import { withoutRetries } from './retries.ts';
import { TimeTools } from './TimeTools.tsx';
import { isOwn, useBookmarkText } from './useBookmarkText.ts';
import { useHiddenAfter } from './useHiddenAfter.ts';
import { useTimeKeys } from './useTimeKeys.ts';
import { useZoom } from './useZoom.ts';
import type { Range } from './zoom.ts';
import './timeline.css';
import { lazy } from '../../ui/lazy.tsx';

const Lanes = lazy(() => import('./Lanes.tsx').then((module) => module.Lanes));

const Moments = lazy(() => import('./Moments.tsx').then((module) => module.Moments));

/** The step for one arrow key press. Shift multiplies it by 10. */
const STEP_US = 100_000;

/** The maximum factor by which the timeline is extended to show abandoned branches. */
const MOST_AHEAD = 1.6;

/** Shows the whole run: each lane's activity, the playhead and the bookmarks. Dragging it rewinds. */
export function Timeline() {
  const { t } = useTexts('timeline');
  const { playback } = store();
  const presentUs = useStore(playback, presentOf);
  const endUs = useStore(playback, endOf);
  const earliestUs = useStore(playback, (state) => state.earliestUs);
  const anyGhosts = useStore(playback, (state) => state.ghosts.length > 0);
  const [open, setOpen] = useState(false);
  const field = useRef<HTMLDivElement>(null);
  const zoom = useZoom({ fromUs: earliestUs, toUs: endUs }, field);
  const { range, isWhole } = zoom;
  const instruments = useStore(store().settings, (settings) => settings.instruments);
  const openMoments = useCallback(() => setOpen(true), []);
  useTimeKeys(openMoments);
  return (
    <section
      className={`timeline ${instruments ? '' : 'timeline--slim'} ${anyGhosts ? 'timeline--ghosts' : ''}`}
      aria-label={t('timeline')}
    >
      <div className="timeline__names" aria-hidden="true">
        {(['you', 'nodes', 'pods', 'control'] as const).map((lane) => (
          <span key={lane}>{t(`lanes.${lane}`)}</span>
        ))}
      </div>
      <div ref={field} className="timeline__field" onKeyDown={zoom.onKeyDown}>
        {isWhole && endUs > presentUs && (
          <span className="timeline__ahead" style={{ left: `${percent(presentUs, range)}%` }} title={t('ahead')} />
        )}
        {instruments && <Lanes {...range} />}
        <Bookmarks {...range} />
        <OwnBookmarks {...range} />
        <Playhead {...range} presentUs={presentUs} isWhole={isWhole} />
        {isWhole && earliestUs > 0 && <Forgotten earliestUs={earliestUs} />}
        {isWhole && <Ghosts {...range} onOpen={openMoments} />}
      </div>
      <TimeTools onMoments={openMoments} closer={zoom.closer} wider={zoom.wider} isWhole={isWhole} />
      {open && <Moments onClose={() => setOpen(false)} />}
    </section>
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

/**
 * Returns the end of the timeline: the present, or the end of the longest abandoned branch, limited by `MOST_AHEAD`.
 */
function endOf(state: PlaybackState): number {
  const presentUs = presentOf(state);
  const furthestUs = Math.max(0, ...state.ghosts.map(({ toUs }) => toUs));
  return Math.max(presentUs, Math.min(furthestUs, state.earliestUs + (presentUs - state.earliestUs) * MOST_AHEAD));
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
  if (!past) return null;
  return (
    <Button look="primary" onClick={() => store().toPresent()} className="to-present">
      {t('present')}
    </Button>
  );
}

const percent = (us: number, { fromUs, toUs }: Range): number => ((us - fromUs) / Math.max(1, toUs - fromUs)) * 100;

/** Draws each abandoned branch as a line that shows where it diverged, how far it ran and its activity. */
function Ghosts({ onOpen, ...range }: Range & { readonly onOpen: () => void }) {
  const { t } = useTexts('timeline');
  const ghosts = useStore(store().playback, (state) => state.ghosts);
  if (ghosts.length === 0) return null;
  return (
    <button
      type="button"
      className="timeline__ghosts"
      aria-label={t('futures', { count: ghosts.length })}
      title={t('futures', { count: ghosts.length })}
      onClick={onOpen}
    >
      {ghosts.map((ghost, index) => {
        const left = Math.min(99.5, percent(ghost.fromUs, range));
        const whole = percent(ghost.toUs, range) - left;
        const width = Math.max(0.5, Math.min(100 - left, whole));
        // Clip the overflow instead of scaling it, so that the line stays aligned with the time axis.
        const shown = whole > width ? (120 * width) / whole : 120;
        return (
          <svg
            key={ghost.id}
            className="timeline__ghost"
            style={{
              left: `${left}%`,
              width: `${width}%`,
              top: `${(index / ghosts.length) * 100}%`,
              height: `${100 / ghosts.length}%`,
            }}
            viewBox={`0 0 ${shown} 10`}
            preserveAspectRatio="none"
            aria-hidden="true"
          >
            <path d={busyPath(ghost.density)} />
            {shown < 120 && <path className="timeline__on" d={`M${shown * 0.985} 0 ${shown} 5 ${shown * 0.985} 10Z`} />}
          </svg>
        );
      })}
    </button>
  );
}

/** Builds an SVG path that's thicker where there were more changes. */
const busyPath = (density: readonly number[]): string =>
  `M0 4.2h120v1.6H0Z${density.map((count, index) => (count === 0 ? '' : `M${index} ${5 - Math.min(4.5, 1 + Math.log2(count + 1))}h1v${2 * Math.min(4.5, 1 + Math.log2(count + 1))}h-1Z`)).join('')}`;

const MAX_BOOKMARKS = 40;
/** Two bookmarks closer than this would cover each other. */
const APART_PERCENT = 1.2;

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

function Bookmarks(range: Range) {
  const all = useStore(store().playback, (state) => state.bookmarks);
  const hiddenAfterUs = useHiddenAfter();
  const startUpUs = useStartUpUs();
  const bookmarks = useMemo(() => withoutRetries(all.filter(({ atUs }) => atUs > startUpUs)), [all, startUpUs]);
  const placed: { index: number; left: number }[] = [];
  for (let index = bookmarks.length - 1; index >= 0 && placed.length < MAX_BOOKMARKS; index--) {
    const left = percent(bookmarks[index]!.atUs, range);
    if (bookmarks[index]!.atUs > hiddenAfterUs) continue;
    if (left < 0 || left > 100 || placed.some((other) => Math.abs(other.left - left) < APART_PERCENT)) continue;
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
    () => t('bookmark', { time: formatVirtual(bookmark.atUs), what: textOf(bookmark) }),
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
    const label = t('bookmark', { time: formatVirtual(atUs), what: name });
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

/** The slider doesn't report the end of a drag that returns to where it began, which would leave replays frozen. */
function scrubUntilRelease(): void {
  const released = new AbortController();
  const end = (): void => {
    released.abort();
    store().scrub(false);
  };
  for (const type of ['pointerup', 'pointercancel', 'keyup'])
    addEventListener(type, end, { signal: released.signal, capture: true });
  store().scrub(true);
}
