import { useEffect, useRef } from 'react';
import { messageColours } from '../../kit/components/message-symbols.tsx';
import { store, viewUs } from '../../state/index.ts';
import { ticksOf } from './axis.ts';
import { Density, LANES } from './density.ts';

const BUCKET_PX = 3;
/** The height of the time labels below the lanes. */
const AXIS_PX = 16;
/** The minimum distance between time labels. There are never more than 12 labels. */
const TICK_APART_PX = 64;
/** Individual messages are drawn in ranges up to this long. */
const LEGIBLE_US = 200_000;
/** No relevant message is in flight for longer than this. */
const LONGEST_US = 50_000;
const MESSAGE_PX = 5;
/** Limits the redraw rate. A view that spans minutes doesn't need 60 frames per second. */
const REDRAW_MS = 120;

/** Draws each lane's activity over time on one canvas. */
export function Lanes({ fromUs, toUs }: { readonly fromUs: number; readonly toUs: number }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const wanted = useRef({ fromUs, toUs });
  useEffect(() => {
    wanted.current = { fromUs, toUs };
  });
  useEffect(() => {
    const element = canvas.current!;
    let size = { width: 0, height: 0 };
    const draw = (): void => paint(element, size, wanted.current.fromUs, wanted.current.toUs);
    // Cache the size and colors, because reading them on every draw would force a layout mid-frame.
    const observer = new ResizeObserver(([entry]) => {
      size = entry!.contentRect;
      draw();
    });
    observer.observe(element);
    const timer = setInterval(draw, REDRAW_MS);
    return () => {
      observer.disconnect();
      clearInterval(timer);
    };
  }, []);
  return <canvas ref={canvas} className="timeline__lanes" aria-hidden="true" />;
}

const drawn = new WeakMap<HTMLCanvasElement, string>();

function paint(
  canvas: HTMLCanvasElement,
  { width, height }: { readonly width: number; readonly height: number },
  fromUs: number,
  toUs: number,
): void {
  const scale = devicePixelRatio;
  const { deck, playback } = store();
  // A slide doesn't give away what happens after it.
  const untilUs = deck.state.getState().shown ? Math.min(toUs, viewUs(playback.getState())) : toUs;
  const state = `${untilUs}/${fromUs}/${toUs}/${width}/${height}/${scale}/${document.documentElement.dataset['theme']}`;
  if (width === 0 || drawn.get(canvas) === state) return;
  drawn.set(canvas, state);
  const context = canvas.getContext('2d');
  if (!context) return;
  resize(canvas, Math.round(width * scale), Math.round(height * scale));
  context.setTransform(scale, 0, 0, scale, 0, 0);
  context.clearRect(0, 0, width + 1, height + 1);
  const ink = getComputedStyle(canvas);
  paintAxis(context, { fromUs, toUs, width, height }, ink);
  const density = measure(fromUs, toUs, Math.max(1, Math.floor(width / BUCKET_PX)));
  const lanes = height - AXIS_PX;
  if (toUs - fromUs <= LEGIBLE_US) paintMessages(context, { fromUs, toUs, width, height: lanes });
  LANES.forEach((lane, row) => {
    context.fillStyle = ink.getPropertyValue(`--lane-${lane}`);
    paintLane(context, density.counts[lane], (row * lanes) / LANES.length, lanes / LANES.length);
  });
  if (untilUs < toUs) context.clearRect(((untilUs - fromUs) / (toUs - fromUs)) * width, 0, width + 1, lanes);
}

interface Field {
  readonly fromUs: number;
  readonly toUs: number;
  readonly width: number;
  readonly height: number;
}

/** Draws faint grid lines at round times, each with a label below it. */
function paintAxis(
  context: CanvasRenderingContext2D,
  { fromUs, toUs, width, height }: Field,
  ink: CSSStyleDeclaration,
): void {
  context.font = `${ink.fontSize} ${ink.fontFamily}`;
  context.textBaseline = 'alphabetic';
  for (const { atUs, text } of ticksOf(fromUs, toUs, Math.min(12, Math.floor(width / TICK_APART_PX)))) {
    const x = Math.round(((atUs - fromUs) / Math.max(1, toUs - fromUs)) * width);
    context.fillStyle = ink.getPropertyValue('--axis-line');
    context.fillRect(x, 0, 1, height - AXIS_PX + 2);
    context.fillStyle = ink.getPropertyValue('--axis-ink');
    const half = context.measureText(text).width / 2;
    // Leave room for the playhead, which is usually at the right edge.
    context.fillText(text, Math.min(width - 2 * half - 5, Math.max(0, x - half)), height - 3);
  }
}

/** Resizes only on a change, because setting a canvas's size resets it even if the size is the same. */
function resize(canvas: HTMLCanvasElement, width: number, height: number): void {
  if (canvas.width !== width) canvas.width = width;
  if (canvas.height !== height) canvas.height = height;
}

function measure(fromUs: number, toUs: number, buckets: number): Density {
  const density = new Density(fromUs, toUs, buckets);
  const { largeCluster, world } = store();
  for (const lane of ['nodes', 'pods', 'control'] as const) {
    density.addCounts(
      lane,
      (afterUs, untilUs) =>
        world.countBetween(lane, afterUs, untilUs) +
        (largeCluster.exists && lane !== 'control' ? largeCluster.countBetween(lane, afterUs, untilUs) : 0),
    );
  }
  density.addMarks(store().marks.between(fromUs - 1, toUs));
  return density;
}

/** Draws each message from its send time to its arrival. Overlapping messages go in lower rows. */
function paintMessages(context: CanvasRenderingContext2D, { fromUs, toUs, width, height }: Field): void {
  const { messages } = store();
  const colours = messageColours(context.canvas);
  const at = (us: number): number => ((us - fromUs) / (toUs - fromUs)) * width;
  const free: number[] = [];
  for (const { kind, sentUs, receivedUs } of messages.between(fromUs - LONGEST_US, toUs)) {
    if (receivedUs < fromUs) continue;
    let row = free.findIndex((us) => us < sentUs);
    if (row < 0) row = free.length;
    free[row] = receivedUs;
    const y = (row * MESSAGE_PX) % (height - MESSAGE_PX);
    context.fillStyle = colours[kind];
    context.fillRect(at(sentUs), y, Math.max(2, at(receivedUs) - at(sentUs)), MESSAGE_PX - 2);
  }
}

/** Bar height is logarithmic, so that a single change is visible next to a thousand. */
function paintLane(context: CanvasRenderingContext2D, counts: Uint32Array, top: number, height: number): void {
  const most = height - 4;
  counts.forEach((count, bucket) => {
    if (count === 0) return;
    const bar = Math.min(most, 4 + Math.log2(count + 1) * 1.6);
    context.fillRect(bucket * BUCKET_PX, top + (height - bar) / 2, BUCKET_PX - 1, bar);
  });
}
