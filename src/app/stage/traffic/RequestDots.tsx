import { useContext, useEffect, useRef } from 'react';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { isStill } from '../../state/index.ts';
import { routeThrough } from '../layout/route.ts';
import { ColorsContext, cssHue } from '../workload-colors.ts';
import type { RequestPath } from './request-paths.ts';

/** One dot starts this often, in real time, however many requests there are. */
const INTERVAL_MS = 280;
/** The time for one direction. */
const TRAVEL_MS = 800;
const FADE_MS = 500;
/** Slower than this, single packets can be followed on the wires instead. */
const MIN_SPEED = 0.2;

const endOf = ({ points }: RequestPath): string => JSON.stringify(points.at(-1));

/** A sample of the users' requests. Each returns in the color of the version that answered, or turns red and stops. */
export function RequestDots({ paths }: { readonly paths: readonly RequestPath[] }) {
  const { playback, storyPlayer } = useAppStore();
  const colors = useContext(ColorsContext);
  const layer = useRef<HTMLDivElement>(null);
  const latest = useRef({ paths, colors });
  useEffect(() => void (latest.current = { paths, colors }));
  // A dot must not go on to the place that its pod has left, as when a node is dragged.
  useEffect(() => {
    for (const dot of layer.current!.querySelectorAll('i')) {
      const path = paths.find(({ id }) => id === dot.dataset['path']);
      if (path && endOf(path) !== dot.dataset['end']) dot.remove();
    }
  }, [paths]);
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

/** Moves a dot along a path, and back in `color` if the request was answered. */
async function send(layer: HTMLElement, path: RequestPath, color: string | undefined): Promise<void> {
  const { id, points } = path;
  const dot = layer.appendChild(document.createElement('i'));
  dot.className = 'request-dot';
  Object.assign(dot.dataset, { path: id, end: endOf(path) });
  const travel = (route: typeof points) => {
    const { lengths } = routeThrough(route);
    const transform = route.map(({ x, y }) => `translate(${x}px, ${y}px)`);
    const offset = lengths.map((length) => length / Math.max(1, lengths.at(-1)!));
    return dot.animate({ transform, offset }, { duration: TRAVEL_MS, fill: 'forwards' }).finished;
  };
  await travel(points);
  dot.style.background = dot.style.borderColor = color ?? 'var(--bad-fill)';
  await (color ? travel(points.toReversed()) : dot.animate({ opacity: [1, 0] }, FADE_MS).finished);
  dot.remove();
}
