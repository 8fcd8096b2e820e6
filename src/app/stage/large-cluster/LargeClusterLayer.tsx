import { useReactFlowStoreApi } from '@xyflow/react';
import { useEffect, useMemo, useRef } from 'react';
import { SECOND_US } from '../../../protocol/time.ts';
import { useTexts } from '../../i18n/index.ts';
import { type Store, useAppStore, viewUs } from '../../state/index.ts';
import { everyFrame } from '../../ui/frames.ts';
import { useTheme } from '../useTheme.ts';
import { LargeClusterPainter, type PaintedWords } from './painter.ts';
import type { Ground } from './scene.ts';
import type { LargeClusterViewStore } from './view.ts';

/** The camera counts as idle after it hasn't moved for this long. */
const REST_MS = 140;
/** From this cell width in screen pixels, the full objects of the visible nodes are requested. */
const NEAR_CELL = 250;
const MOST_NEAR = 16;

type Transform = readonly [number, number, number];

/** The part of React Flow's state that describes the camera. */
interface Seen {
  readonly transform: Transform;
  readonly width: number;
  readonly height: number;
}

/** The nodes and pods of a large cluster, painted on one canvas behind the graph. */
export function LargeClusterLayer({ ground, view }: { readonly ground: Ground; readonly view: LargeClusterViewStore }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const painter = useRef<LargeClusterPainter | null>(null);
  const stale = useRef(true);
  const own = useAppStore();
  const flow = useReactFlowStoreApi().viewportStore;
  const theme = useTheme();
  const words = usePaintedWords();
  const firstWords = useRef(words);

  useEffect(() => {
    const element = canvas.current!;
    painter.current = new LargeClusterPainter(element, ground, own, firstWords.current);
    const markStale = (): void => void (stale.current = true);
    const stops = [
      fitToParent(element, markStale),
      view.subscribe(markStale),
      own.selection.subscribe(markStale),
      own.largeCluster.changes.subscribe(markStale),
      everySecond(own, view, markStale),
    ];
    const stopPainting = paintOn(painter.current, () => flow.getState(), view, own, stale);
    return () => {
      stopPainting();
      for (const stop of stops) stop();
      own.requestDetails('stage', []);
    };
  }, [ground, view, own, flow]);

  useEffect(() => {
    painter.current?.useWords(words);
    stale.current = true;
  }, [words]);
  useEffect(() => {
    painter.current?.useTheme();
    stale.current = true;
  }, [theme]);

  return <canvas ref={canvas} className="fleet" aria-hidden="true" />;
}

/** Repaints when the camera moves or the data changes. Updates the nearby nodes once the camera is idle. */
function paintOn(
  painter: LargeClusterPainter,
  seen: () => Seen,
  view: LargeClusterViewStore,
  own: Store,
  stale: { current: boolean },
): () => void {
  let last: Transform = [NaN, NaN, NaN];
  let movedMs = 0;
  let rests = false;
  return everyFrame((nowMs) => {
    const next = seen().transform;
    const moved = next.some((value, index) => value !== last[index]);
    last = next;
    if (moved) [movedMs, rests] = [nowMs, false];
    if (moved || stale.current) {
      stale.current = false;
      painter.paint(next, view.getState());
    }
    if (rests || nowMs - movedMs < REST_MS) return;
    rests = true;
    rest(painter.ground, seen(), view, own);
  });
}

/** Calls `tell` once per virtual second while zoomed in, because the cards then show Lease ages. */
function everySecond({ playback }: Store, view: LargeClusterViewStore, tell: () => void): () => void {
  let said = -1;
  return playback.subscribe((state) => {
    const second = Math.floor(viewUs(state) / SECOND_US);
    if (second === said || view.getState().near.length === 0) return;
    said = second;
    tell();
  });
}

function rest(
  ground: Ground,
  { transform: [x, y, zoom], width, height }: Seen,
  view: LargeClusterViewStore,
  own: Store,
): void {
  const near =
    ground.rack.pitch.width * zoom < NEAR_CELL
      ? []
      : ground.nodesIn({ x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom }, MOST_NEAR);
  view.setState({ near, zoom });
  own.requestDetails(
    'stage',
    near.map((name) => `nodes/${name}`),
  );
}

function usePaintedWords(): PaintedWords {
  const { t } = useTexts('stage');
  return useMemo(() => {
    const moods = {
      well: t('ready'),
      joining: t('booting'),
      cordoned: t('cordoned'),
      notReady: t('notReady'),
      lost: t('fleet.lost'),
    };
    return { moods, zone: (count) => t('fleet.nodes', { count }) };
  }, [t]);
}

function fitToParent(canvas: HTMLCanvasElement, onFit: () => void): () => void {
  const observer = new ResizeObserver(([entry]) => {
    const { width, height } = entry!.contentRect;
    canvas.width = Math.max(1, Math.round(width * devicePixelRatio));
    canvas.height = Math.max(1, Math.round(height * devicePixelRatio));
    onFit();
  });
  observer.observe(canvas.parentElement!);
  return () => observer.disconnect();
}
