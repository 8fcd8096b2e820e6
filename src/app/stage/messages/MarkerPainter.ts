import type { LinkRate, MessageRecord, SpanRecord } from '../../../protocol/index.ts';
import { viewUs, type Store, type Scene } from '../../state/index.ts';
import type { Point } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { pointAlong, startOfRoute, type Route, type Routes } from '../layout/route.ts';
import { AMONG_NODES } from '../large-cluster/levels.ts';
import { isCrowded } from '../../kit/look/crowd.ts';
import { messagesOf, shownTrips } from '../../kit/steps/travelers.ts';
import { importanceOf } from './message-label.ts';
import { Glow } from './glow.ts';
import { Sketch, type Palette, type Viewport } from './sketch.ts';
import { RADIUS } from './sprites.ts';

/** With more messages than this in flight, the wires glow instead of showing markers. */
const MAX_MARKERS = 200;
/** With more markers than this, their trails aren't drawn. */
const MOST_TRAILS = 48;
/** A message that arrived between two frames is shown as a streak for this long. */
const STREAK_MS = 380;
const MOST_STREAKS = 40;
/** The scale factor for the marker that the story player highlights. */
const TOLD_SIZE = 1.6;
/** How far back to search for a message when none is in flight. */
const LATELY_US = 600_000_000;

/** A message marker and its position, in stage pixels. */
export interface DrawnMarker {
  readonly message: MessageRecord;
  readonly at: Point;
  readonly route: Route;
  /** How much of the route it has traveled, from 0 to 1. */
  readonly share: number;
}

interface Streak {
  readonly message: MessageRecord;
  readonly route: Route;
  readonly startMs: number;
}

const isBackground = (kind: MessageRecord['kind']): boolean => kind === 'packet' || kind === 'heartbeat';

function mostImportant(markers: readonly DrawnMarker[]): DrawnMarker | undefined {
  let [best, most]: [DrawnMarker | undefined, number] = [undefined, 0];
  for (const marker of markers) {
    const importance = importanceOf(marker.message);
    if (importance > most) [best, most] = [marker, importance];
  }
  return best;
}

/** Computes the drawing commands for messages and tracks their positions. The caller renders them. */
export class MarkerPainter {
  private readonly store: Store;
  private readonly glow = new Glow();
  private streaks: Streak[] = [];
  private sketch!: Sketch;
  private routes: Routes;
  layout: Layout;
  drawn: DrawnMarker[] = [];
  /** The marker that the user caught. It stays in place until it is released. */
  caught: DrawnMarker | null = null;
  still = false;
  /** Whether every message is drawn, including probes and users' packets. Heartbeats always are. */
  detailed = false;
  /** The marker that gets a label in this frame. */
  labeled: DrawnMarker | undefined;
  /** Kinds that are not shown. */
  hidden: ReadonlySet<string> = new Set();

  constructor(routes: Routes, store: Store) {
    this.store = store;
    this.routes = routes;
    this.layout = routes.layout;
  }

  useRoutes(routes: Routes): void {
    this.routes = routes;
    this.layout = routes.layout;
    this.streaks = [];
    this.glow.clear();
  }

  /** Takes a frame's new messages. Those that have already arrived are shown only as a glow and a streak. */
  take(messages: readonly MessageRecord[], rates: readonly LinkRate[], nowUs: number, nowMs: number): void {
    for (const { from, to, kind, count } of rates)
      if (!this.hidden.has(kind) && (this.detailed || (this.isGuided && !isBackground(kind))))
        this.shine(from, to, kind, count);
    for (const message of messages) {
      if (this.hidden.has(message.kind) || (message.receivedUs > nowUs && message.fate !== 'lost')) continue;
      // Heartbeats and background messages don't glow, so that an idle cluster looks idle.
      if (message.kind === 'heartbeat' || !this.isDrawn(message)) continue;
      this.shine(message.from, message.to, message.kind);
      if (!this.still && this.streaks.length < MOST_STREAKS) this.streak(message, nowMs);
    }
  }

  /**
   * Whether messages get markers although the layer is off. A lesson can be about any of them, and a large or
   * shared cluster has no travelers.
   */
  private get isGuided(): boolean {
    const { activity, session, world } = this.store;
    const isTaught = activity.current.lesson !== undefined;
    return isTaught || session.isServed || this.layout.grid !== undefined || isCrowded(world);
  }

  /** Without the layer, travelers show an action. Markers remain for heartbeats and for a command's packets. */
  private isDrawn({ kind, background, fate, id, about }: MessageRecord): boolean {
    if (this.hidden.has(kind)) return false;
    if (this.store.isInClass && kind !== 'heartbeat' && !this.store.world.filter.shows(about)) return false;
    if (this.detailed) return true;
    // In free play, what is stuck at a cut link would pile up on its node's name and status.
    if (kind === 'heartbeat') return fate !== 'held' || this.isGuided;
    return !background && (kind === 'packet' || (this.isGuided && (fate === 'held' || !this.isCarried(id))));
  }

  private isCarried(message: number): boolean {
    return shownTrips(this.store).some((trip) => messagesOf(trip).some(({ id }) => id === message));
  }

  private streak(message: MessageRecord, startMs: number): void {
    const route = this.routes.between(message.from, message.to);
    if (route && route.crowded !== true) this.streaks.push({ message, route, startMs });
  }

  private shine(from: string, to: string, kind: MessageRecord['kind'], count = 1): void {
    const route = this.routes.between(this.routes.standIn(from), this.routes.standIn(to));
    if (route) this.glow.add(route, kind, count);
  }

  /** Returns the drawing commands for the frame at `nowMs`, in real time. */
  draw(view: Viewport, palette: Palette, nowMs: number): readonly number[] {
    this.sketch = new Sketch(palette);
    this.drawn = [];
    this.labeled = undefined;
    if (this.layout.grid && view.zoom > AMONG_NODES) return [];
    const { scene } = this.store.storyPlayer.state.getState();
    if (scene) this.drawScene(scene);
    else this.drawAll(nowMs);
    return this.sketch.marks;
  }

  private drawAll(nowMs: number): void {
    const markers = this.markers();
    this.streaks = this.streaks.filter(({ startMs }) => nowMs - startMs < STREAK_MS);
    const { steps, at } = this.store.trail.getState();
    for (const { route, kind, energy } of this.glow.shining(nowMs))
      this.sketch.line(kind, route.points, 1.5 + 2.5 * Math.min(1, energy), Math.min(0.75, energy * 0.8));
    for (const streak of this.streaks) this.drawStreak(streak, nowMs);
    this.drawChain(steps, steps[at]);
    this.drawn = this.still ? [this.caught ?? []].flat() : this.place(markers);
    this.highlightStages();
    this.labeled = mostImportant(this.drawn);
    if (this.drawn.length <= MOST_TRAILS) for (const marker of this.drawn) this.drawTrail(marker);
    for (const marker of this.drawn) this.drawMarker(marker);
  }

  /** Draws the story player's current message enlarged, in flight or at its destination. */
  private drawScene({ message, atPod }: Scene): void {
    if (atPod !== undefined || this.isCarried(message.id)) return;
    const route = this.routes.between(message.from, message.to);
    if (!route) return;
    const flownUs = viewUs(this.store.playback.getState()) - message.sentUs;
    const share = Math.min(1, Math.max(0, flownUs / Math.max(1, message.receivedUs - message.sentUs)));
    this.sketch.line(message.kind, route.points, 3, 0.3);
    this.sketch.line(message.kind, startOfRoute(route, share), 4, 0.9);
    this.sketch.ring(message.kind, route.points[0]!, RADIUS + 3, 3);
    this.labeled = { message, route, share, at: pointAlong(route, share) };
    this.drawMarker(this.labeled, TOLD_SIZE);
  }

  /** The messages in flight at the displayed time. If there are too many, they are added to the glow instead. */
  private markers(): readonly MessageRecord[] {
    const state = this.store.playback.getState();
    const found = this.store.messages.inFlight(viewUs(state)).filter((message) => this.isDrawn(message));
    // Held messages don't glow, which would make a cut link look intact.
    const moving = found.filter(({ fate }) => fate !== 'held');
    if (this.still)
      for (const { from, to, kind } of moving)
        if (this.detailed || kind !== 'heartbeat') this.shine(from, to, kind, 0.3);
    if (found.length <= MAX_MARKERS) return found;
    for (const { from, to, kind } of moving) this.shine(from, to, kind, 0.05);
    return [];
  }

  /** Draws the routes of a causal chain, and highlights its current step. */
  private drawChain(steps: readonly SpanRecord[], current: SpanRecord | undefined): void {
    for (const step of steps) {
      const route = 'from' in step ? this.routes.between(step.from, step.to) : undefined;
      if (route && step !== current) this.sketch.line((step as MessageRecord).kind, route.points, 2.5, 0.3);
    }
    if (!current || !('from' in current)) return;
    const route = this.routes.between(current.from, current.to);
    if (!route) return;
    this.sketch.line(current.kind, route.points, 5, 0.9);
    for (const end of [route.points[0]!, route.points.at(-1)!]) this.sketch.ring(current.kind, end, RADIUS + 3, 3);
  }

  /** The next message in flight after the one with this ID. Undefined if that was the last. */
  after(id: number): DrawnMarker | undefined {
    const flying = this.store.messages
      .inFlight(viewUs(this.store.playback.getState()))
      .filter((message) => this.isSeen(message))
      .toSorted((a, b) => Number(a.kind === 'heartbeat') - Number(b.kind === 'heartbeat') || a.id - b.id);
    return this.where(flying[flying.findIndex((other) => other.id === id) + 1]);
  }

  /** The most recent visible message other than a heartbeat, at its current position. */
  lately(): DrawnMarker | undefined {
    const us = viewUs(this.store.playback.getState());
    const isOne = (message: MessageRecord): boolean => message.kind !== 'heartbeat' && this.isSeen(message);
    return this.where(this.store.messages.between(us - LATELY_US, us).findLast(isOne));
  }

  /** Whether a message has a route on this stage and its kind is shown. */
  isSeen({ kind, from, to }: MessageRecord): boolean {
    return !this.hidden.has(kind) && this.routes.between(from, to) !== undefined;
  }

  /** The marker of a visible message at the displayed time. */
  where(message: MessageRecord | undefined): DrawnMarker | undefined {
    if (!message) return undefined;
    const us = viewUs(this.store.playback.getState());
    const route = this.routes.between(message.from, message.to)!;
    const share = Math.min(1, (us - message.sentUs) / Math.max(1, message.receivedUs - message.sentUs));
    return { message, route, share, at: pointAlong(route, share) };
  }

  private place(markers: readonly MessageRecord[]): DrawnMarker[] {
    const nowUs = viewUs(this.store.playback.getState());
    const { caught } = this;
    const placed: DrawnMarker[] = [];
    for (const message of markers) {
      if (message.id === caught?.message.id) continue;
      const route = this.routes.between(message.from, message.to);
      if (!route) continue;
      if (route.crowded === true) {
        this.shine(message.from, message.to, message.kind, 0.05);
        continue;
      }
      const flightUs = Math.max(1, message.receivedUs - message.sentUs);
      const share = message.fate === 'held' ? 0.5 : (nowUs - message.sentUs) / flightUs;
      placed.push({ message, route, share, at: pointAlong(route, share) });
    }
    if (caught) placed.push(caught);
    return placed;
  }

  /** Highlights each stage of the API server that a request is passing. */
  private highlightStages(): void {
    for (const { stages, store } of this.layout.servers)
      for (const stage of stages) {
        const request = this.drawn.find(
          ({ message: { kind }, at }) =>
            kind !== 'response' &&
            kind !== 'watch' &&
            at.y === store.y &&
            at.x >= stage.x &&
            at.x <= stage.x + stage.width,
        );
        if (request) this.sketch.lamp(request.message.kind, stage);
      }
  }

  private drawMarker({ message, at }: DrawnMarker, scale = 1): void {
    if (this.caught?.message.id === message.id) this.sketch.ring(message.kind, at, RADIUS + 5, 2);
    this.sketch.marker(message.kind, at, scale, message.kind === 'heartbeat' && scale === 1 ? 0.55 : 1);
  }

  /** Draws a marker's route: strong for the part that it has traveled, and faint for the rest. */
  private drawTrail({ message, route, share }: DrawnMarker): void {
    // A message that is held at a cut link has no trail, which would make the link look intact.
    if (message.kind === 'heartbeat' || message.fate === 'held') return;
    this.sketch.line(message.kind, route.points, 2, 0.16);
    this.sketch.line(message.kind, startOfRoute(route, share), 2.4, 0.6);
  }

  /** Draws a fading marker that travels the whole route in `STREAK_MS`. */
  private drawStreak({ message, route, startMs }: Streak, nowMs: number): void {
    const share = (nowMs - startMs) / STREAK_MS;
    this.sketch.marker(message.kind, pointAlong(route, share), 0.8, 0.9 * (1 - share * share));
  }

  /** The marker nearest to a point on the stage, if it is within `reach`. */
  near(point: Point, reach: number): DrawnMarker | undefined {
    let best: DrawnMarker | undefined;
    let bestDistance = reach;
    for (const marker of this.drawn) {
      const distance = Math.hypot(marker.at.x - point.x, marker.at.y - point.y);
      if (distance < bestDistance) [best, bestDistance] = [marker, distance];
    }
    return best;
  }
}
