import { ChevronDown, ChevronUp } from 'lucide-react';
import { useContext, useEffect, useMemo, useReducer, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { drawAll, MORE_HEIGHT, omittedIn } from './fit.ts';
import type { Figure, Omission, Room } from './model.ts';
import { Picture } from './Picture.tsx';
import { AsTextContext } from './snapshot.ts';
import { SteadyFit, type Placed } from './steady-fit.ts';
import { withValueTags } from './value-tags.ts';

const REVIEW_MS = 1_000;
/** A paused figure that hasn't changed for this long is still. */
const STILL_MS = 300;

interface FittedPictureProps {
  /** Memoize it. Each new figure is laid out and rendered. */
  readonly figure: Figure;
  readonly room: Room;
}

/** Fits again for another room, subject or lesson step, and otherwise keeps the picture steady. */
function useSteadyFit({ figure, room }: FittedPictureProps, frame: { readonly current: Element | null }): Placed {
  const { playback, highlight } = useAppStore();
  const shown = useStore(highlight, (state) => state.shown);
  const isPaused = useStore(playback, ({ clock, scrubbing, sliding }) => clock.paused && !scrubbing && !sliding);
  const { subject } = figure;
  const { steady } = useMemo(() => ({ steady: new SteadyFit(room), inputs: [subject, shown] }), [room, subject, shown]);
  const [, render] = useReducer((count: number) => count + 1, 0);
  const still = isPaused ? figure : undefined;
  useEffect(() => {
    const review = (): void => {
      // A button must not move away from under the pointer.
      if (matchMedia('(hover: hover)').matches && frame.current?.querySelector('button:hover')) return;
      if (steady.review(still !== undefined)) render();
      if (still) clearInterval(timer);
    };
    const timer = setInterval(review, still ? STILL_MS : REVIEW_MS);
    return () => clearInterval(timer);
  }, [steady, still, frame]);
  return steady.place(figure);
}

/** What is left out, in at most two parts. With more kinds, all but the first count as details. */
function summaryOf(placed: Placed): (readonly [Omission, number])[] {
  const kinds = Object.entries(placed.omitted) as [Omission, number][];
  kinds.sort(([a], [b]) => Number(a === 'details') - Number(b === 'details'));
  return kinds.length <= 2 ? kinds : [kinds[0]!, ['details', omittedIn(placed) - kinds[0]![1]]];
}

/** Shows a figure as large and as detailed as its room allows, with a button that opens whatever is left out. */
export function FittedPicture({ figure, room }: FittedPictureProps) {
  const { t } = useTexts('views');
  const frame = useRef<HTMLDivElement>(null);
  const placed = useSteadyFit({ figure, room }, frame);
  const isText = useContext(AsTextContext);
  const [opened, setOpened] = useState<string>();
  const isAbridged = omittedIn(placed) > 0;
  if (opened !== undefined && (opened !== figure.subject || !isAbridged)) setOpened(undefined);
  const isOpen = isText || opened !== undefined;
  const drawing = useMemo(() => (isOpen ? drawAll(figure, room) : placed), [isOpen, figure, room, placed]);
  const tags = useStore(useAppStore().highlight, (state) => state.tags);
  const maxHeight = isAbridged ? drawing.height : room.height / drawing.scale - placed.offset;
  const picture = useMemo(
    () => <Picture drawing={withValueTags(drawing, tags, room, maxHeight)} />,
    [drawing, tags, room, maxHeight],
  );
  if (isText) return picture;
  const more = summaryOf(placed).map(([kind, count]) => t(`more.${kind}`, { count }));
  const Chevron = isOpen ? ChevronUp : ChevronDown;
  return (
    <div ref={frame} className="fitted" style={{ zoom: drawing.scale, paddingTop: isOpen ? 0 : placed.offset }}>
      {picture}
      {isAbridged && (
        <button
          type="button"
          className="button fitted__more"
          style={{ height: MORE_HEIGHT - 2 }}
          aria-expanded={isOpen}
          onClick={() => setOpened(isOpen ? undefined : figure.subject)}
        >
          <span>{isOpen ? t('less') : more.join(', ')}</span>
          <Chevron size={14} aria-hidden="true" />
        </button>
      )}
    </div>
  );
}
