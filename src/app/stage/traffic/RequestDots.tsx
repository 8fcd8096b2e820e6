import { useContext, useEffect, useRef } from 'react';
import { isStill, useAppStore } from '../../state/index.ts';
import { routeThrough } from '../layout/route.ts';
import { ColorsContext, cssHue } from '../../kit/look/workload-colors.ts';
import type { RequestPath } from './request-paths.ts';

/** One dot starts this often, in real time, however many requests there are. */
const INTERVAL_MS = 380;
const TRAVEL_MS = 1_000;
/** In pixels. */
const SHORT_WIRE = 16;
/** Slower than this, single packets can be followed on the wires instead. */
const MIN_SPEED = 0.2;

interface RequestDotsProps {
  readonly paths: readonly RequestPath[];
  /** The endpoints' wires that are drawn now. */
  readonly wires: RequestPath['wires'];
}

/** A sample of the users' requests. Each has the color of the version that answers it, or is red if it fails. */
export function RequestDots({ paths, wires }: RequestDotsProps) {
  const { playback, storyPlayer } = useAppStore();
  const colors = useContext(ColorsContext);
  const layer = useRef<HTMLDivElement>(null);
  const latest = useRef({ paths, colors });
  useEffect(() => void (latest.current = { paths, colors }));
  // A dot must not go on along a wire that is gone, or has moved with a dragged node.
  useEffect(() => {
    const ends = new Set(wires.map((wire) => JSON.stringify(wire)));
    for (const dot of layer.current!.querySelectorAll('i')) {
      if (dot.dataset['wire'] && !ends.has(dot.dataset['wire'])) dot.remove();
    }
  }, [wires]);
  const active = paths.length > 0;
  useEffect(() => {
    if (!active) return undefined;
    const credit = new Map<string, number>();
    const timer = setInterval(() => {
      const { paused, speed } = playback.getState().clock;
      if (paused || speed < MIN_SPEED || document.hidden || storyPlayer.state.getState().scene || isStill()) return;
      const path = nextPath(latest.current.paths, credit);
      if (path) void send(layer.current!, path, path.version && cssHue(latest.current.colors.get(path.version)));
    }, INTERVAL_MS);
    return () => clearInterval(timer);
  }, [active, playback, storyPlayer]);
  return <div ref={layer} aria-hidden="true" />;
}

/** Smooth weighted round robin: over time, each path is picked in proportion to its count. */
export function nextPath(paths: readonly RequestPath[], credit: Map<string, number>): RequestPath | undefined {
  const total = paths.reduce((sum, { count }) => sum + count, 0);
  for (const id of credit.keys()) if (!paths.some((path) => path.id === id)) credit.delete(id);
  for (const { id, count } of paths) credit.set(id, (credit.get(id) ?? 0) + count / total);
  const [best] = paths.toSorted((a, b) => credit.get(b.id)! - credit.get(a.id)!);
  if (best) credit.set(best.id, credit.get(best.id)! - 1);
  return best;
}

/** Moves a dot along a path's wires. It takes no time to pass through a card, so it never covers its text. */
async function send(layer: HTMLElement, { wires, reachesNode }: RequestPath, color = 'var(--bad-fill)'): Promise<void> {
  const dot = layer.appendChild(document.createElement('i'));
  dot.className = 'request-dot';
  dot.style.background = color;
  if (reachesNode) dot.dataset['wire'] = JSON.stringify(wires.at(-1));
  // On a very short wire, it would only cover the icon at its end.
  const way = wires.filter((wire) => wire === wires.at(-1) || routeThrough(wire).lengths.at(-1)! > SHORT_WIRE);
  const lengths: number[] = [];
  for (const wire of way) {
    const before = lengths.at(-1) ?? 0;
    lengths.push(...routeThrough(wire).lengths.map((length) => before + length));
  }
  const transform = way.flat().map(({ x, y }) => `translate(${x}px, ${y}px)`);
  const offset = lengths.map((length) => length / Math.max(1, lengths.at(-1)!));
  dot.animate({ opacity: [1, 1, 0, 0], offset: [0, 0.8, 0.94, 1] }, TRAVEL_MS);
  await dot.animate({ transform, offset }, TRAVEL_MS).finished;
  dot.remove();
}
