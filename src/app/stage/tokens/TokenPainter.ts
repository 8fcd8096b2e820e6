import type { LinkRate, MessageRecord, SpanRecord } from '../../../protocol/index.ts';
import { letterOf } from '../../cast/message-signs.tsx';
import { viewUs, type Glass, type Scene } from '../../store/index.ts';
import type { Layout, Point } from '../geometry/layout.ts';
import { pointAlong, STATION_RAIL, type Route, type Routes } from '../geometry/route.ts';
import { AMONG_NODES } from '../fleet/levels.ts';
import { Glow } from './glow.ts';
import { drawLine } from './line.ts';
import { RADIUS, readPalette, Sprites, type Palette } from './sprites.ts';

/** More than this on the wires at once are told by light alone. */
const MOST_TOKENS = 200;
/** With more than this the ways of single tokens are no longer marked. */
const MOST_TRAILS = 48;
/** What went by between two frames is drawn as a streak this long, and never more than so many. */
const STREAK_MS = 380;
const MOST_STREAKS = 40;
/** A message of which a story tells is so much larger. */
const TOLD_SIZE = 1.6;
/** How far back a message is looked for when none is under way. */
const LATELY_US = 600_000_000;

export interface Viewport {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

/** A token where it is drawn, in pixels of the stage. */
export interface DrawnToken {
  readonly message: MessageRecord;
  readonly at: Point;
  readonly route: Route;
  /** How much of the route lies behind it, in [0, 1]. */
  readonly share: number;
}

interface Streak {
  readonly message: MessageRecord;
  readonly route: Route;
  readonly startMs: number;
}

/** The points of a route up to a share of it. */
function partOf(route: Route, share: number): Point[] {
  const distance = share * route.lengths.at(-1)!;
  return [...route.points.filter((_, index) => route.lengths[index]! < distance), pointAlong(route, share)];
}

/** Draws the messages on one canvas over the graph. Owns no clock: it is told to draw. */
export class TokenPainter {
  private readonly canvas: HTMLCanvasElement;
  private readonly context: CanvasRenderingContext2D;
  private readonly glass: Glass;
  private readonly glow = new Glow();
  private streaks: Streak[] = [];
  private palette: Palette;
  private sprites: Sprites;
  private spriteScale = 0;
  private routes: Routes;
  private layout: Layout;
  private blank = true;
  drawn: DrawnToken[] = [];
  /** Held where somebody caught it, until they let go. */
  caught: DrawnToken | null = null;
  still = false;
  /** The stations have no names to be lit. */
  bare = false;
  /** Kinds that are not shown. */
  hidden: ReadonlySet<string> = new Set();

  constructor(canvas: HTMLCanvasElement, routes: Routes, glass: Glass) {
    this.glass = glass;
    this.canvas = canvas;
    this.context = canvas.getContext('2d')!;
    this.routes = routes;
    this.layout = routes.layout;
    this.palette = readPalette(canvas);
    this.sprites = new Sprites(this.palette, 1);
  }

  useRoutes(routes: Routes): void {
    this.routes = routes;
    this.layout = routes.layout;
    this.streaks = [];
  }

  useTheme(): void {
    this.palette = readPalette(this.canvas);
    this.spriteScale = 0;
  }

  /** What a frame brought: what has already arrived leaves only light and a streak. */
  take(messages: readonly MessageRecord[], rates: readonly LinkRate[], nowUs: number, nowMs: number): void {
    for (const { from, to, kind, count } of rates) if (!this.hidden.has(kind)) this.shine(from, to, kind, count);
    for (const message of messages) {
      if (this.hidden.has(message.kind) || (message.receivedUs > nowUs && message.fate !== 'lost')) continue;
      // Quiet wires stay quiet: a machine that says it is alive every ten seconds must not colour the stage.
      if (message.kind === 'heartbeat') continue;
      this.shine(message.from, message.to, message.kind);
      if (!this.still && this.streaks.length < MOST_STREAKS) this.streak(message, nowMs);
    }
  }

  private streak(message: MessageRecord, startMs: number): void {
    const route = this.routes.between(message.from, message.to);
    if (route && route.crowded !== true) this.streaks.push({ message, route, startMs });
  }

  private shine(from: string, to: string, kind: MessageRecord['kind'], count = 1): void {
    this.glow.add(this.routes.standIn(from), this.routes.standIn(to), kind, count);
  }

  draw(view: Viewport, nowMs: number): void {
    if (this.layout.fleet && view.zoom > AMONG_NODES) return this.wipe();
    const { scene } = this.glass.telling.state.getState();
    if (scene) return this.drawScene(scene, view);
    const tokens = this.tokens();
    const lights = [...this.glow.shining(nowMs)];
    this.streaks = this.streaks.filter(({ startMs }) => nowMs - startMs < STREAK_MS);
    const { steps, at } = this.glass.trail.getState();
    if (tokens.length === 0 && lights.length === 0 && this.streaks.length === 0 && steps.length === 0 && !this.caught)
      return this.wipe();
    this.begin(view);
    for (const { from, to, kind, energy } of lights) this.light(from, to, this.palette[kind], energy);
    for (const streak of this.streaks) this.drawStreak(streak, nowMs);
    this.drawChain(steps, steps[at]);
    this.drawn = this.still ? [this.caught ?? []].flat() : this.place(tokens);
    this.lightStations();
    if (this.drawn.length <= MOST_TRAILS) for (const token of this.drawn) this.drawTrail(token);
    for (const token of this.drawn) this.drawToken(token);
  }

  private begin(view: Viewport): void {
    this.blank = false;
    const ratio = devicePixelRatio;
    const { context, canvas } = this;
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, canvas.width, canvas.height);
    context.setTransform(view.zoom * ratio, 0, 0, view.zoom * ratio, view.x * ratio, view.y * ratio);
    this.fitSprites(view.zoom * ratio);
  }

  /** The one message of which a story tells, larger than usual, on its way or where it has arrived. */
  private drawScene({ message, atPod }: Scene, view: Viewport): void {
    this.begin(view);
    this.drawn = [];
    if (atPod !== undefined) return;
    const route = this.routes.between(message.from, message.to);
    if (!route) return;
    const flownUs = viewUs(this.glass.playback.getState()) - message.sentUs;
    const share = Math.min(1, Math.max(0, flownUs / Math.max(1, message.receivedUs - message.sentUs)));
    const colour = this.palette[message.kind];
    this.trace(route.points, colour, 3, 0.3);
    this.trace(partOf(route, share), colour, 4, 0.9);
    this.ring(route.points[0]!, colour);
    this.drawToken({ message, route, share, at: pointAlong(route, share) }, TOLD_SIZE);
  }

  private wipe(): void {
    this.drawn = [];
    if (this.blank) return;
    this.blank = true;
    this.context.setTransform(1, 0, 0, 1, 0, 0);
    this.context.clearRect(0, 0, this.canvas.width, this.canvas.height);
  }

  /** What is under way at the instant that is looked at; a crowd becomes light. */
  private tokens(): readonly MessageRecord[] {
    const state = this.glass.playback.getState();
    const found = this.glass.messages.inFlight(viewUs(state)).filter(({ kind }) => !this.hidden.has(kind));
    if (this.still) for (const { from, to, kind } of found) this.shine(from, to, kind, 0.3);
    if (found.length <= MOST_TOKENS) return found;
    for (const { from, to, kind } of found) this.shine(from, to, kind, 0.05);
    return [];
  }

  /** The ways that a chain of causes took; the step that is looked at shines. */
  private drawChain(steps: readonly SpanRecord[], current: SpanRecord | undefined): void {
    for (const step of steps) {
      const route = 'from' in step ? this.routes.between(step.from, step.to) : undefined;
      if (route && step !== current) this.trace(route.points, this.palette[(step as MessageRecord).kind], 2.5, 0.3);
    }
    if (!current || !('from' in current)) return;
    const route = this.routes.between(current.from, current.to);
    if (!route) return;
    this.trace(route.points, this.palette[current.kind], 5, 0.9);
    for (const end of [route.points[0]!, route.points.at(-1)!]) this.ring(end, this.palette[current.kind]);
  }

  private ring({ x, y }: Point, colour: string): void {
    const { context } = this;
    context.beginPath();
    context.arc(x, y, RADIUS + 3, 0, 2 * Math.PI);
    context.lineWidth = 3;
    context.strokeStyle = colour;
    context.stroke();
  }

  /** The next message under way after that id; undefined: that was the last. */
  after(id: number): DrawnToken | undefined {
    const flying = this.glass.messages
      .inFlight(viewUs(this.glass.playback.getState()))
      .filter((message) => this.isSeen(message))
      .toSorted((a, b) => Number(a.kind === 'heartbeat') - Number(b.kind === 'heartbeat') || a.id - b.id);
    return this.where(flying[flying.findIndex((other) => other.id === id) + 1]);
  }

  /** The last message that was under way, wherever it is now. */
  lately(): DrawnToken | undefined {
    const us = viewUs(this.glass.playback.getState());
    const isOne = (message: MessageRecord): boolean => message.kind !== 'heartbeat' && this.isSeen(message);
    return this.where(this.glass.messages.between(us - LATELY_US, us).findLast(isOne));
  }

  /** Whether it has a way on this stage, and its kind is shown. */
  isSeen({ kind, from, to }: MessageRecord): boolean {
    return !this.hidden.has(kind) && this.routes.between(from, to) !== undefined;
  }

  /** A message that is seen, where it is at the moment on the clock. */
  where(message: MessageRecord | undefined): DrawnToken | undefined {
    if (!message) return undefined;
    const us = viewUs(this.glass.playback.getState());
    const route = this.routes.between(message.from, message.to)!;
    const share = Math.min(1, (us - message.sentUs) / Math.max(1, message.receivedUs - message.sentUs));
    return { message, route, share, at: pointAlong(route, share) };
  }

  private place(tokens: readonly MessageRecord[]): DrawnToken[] {
    const nowUs = viewUs(this.glass.playback.getState());
    const { caught } = this;
    const placed: DrawnToken[] = [];
    for (const message of tokens) {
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

  /** The station that a request is at shines: once, however many are there, since each light would darken its name. */
  private lightStations(): void {
    const { context, layout } = this;
    const half = layout.stationWidth / 2;
    if (half === 0 || (this.bare && layout.servers.length === 1)) return;
    for (const { x, y } of layout.servers.flatMap(({ stationAt }) => [...stationAt.values()])) {
      const rail = y - STATION_RAIL * layout.scale;
      const there = this.drawn.find(
        ({ message: { kind }, at }) =>
          kind !== 'response' && kind !== 'watch' && Math.abs(at.x - x) <= half && Math.abs(at.y - rail) <= 1,
      );
      if (!there) continue;
      context.beginPath();
      context.roundRect(x - half, y - 14 * layout.scale, 2 * half, 28 * layout.scale, 14 * layout.scale);
      context.fillStyle = context.strokeStyle = this.palette[there.message.kind];
      context.globalAlpha = 0.14;
      context.fill();
      context.globalAlpha = 1;
      context.lineWidth = 1.8;
      context.stroke();
    }
  }

  private fitSprites(scale: number): void {
    const rounded = Math.max(0.5, Math.ceil(scale * 2) / 2);
    if (rounded === this.spriteScale) return;
    this.spriteScale = rounded;
    this.sprites = new Sprites(this.palette, rounded);
  }

  private drawToken({ message, at }: DrawnToken, scale = 1): void {
    const { context, sprites } = this;
    const size = sprites.size * scale;
    const isCaught = this.caught?.message.id === message.id;
    context.globalAlpha = message.kind === 'heartbeat' && scale === 1 ? 0.55 : 1;
    if (isCaught) {
      context.beginPath();
      context.arc(at.x, at.y, RADIUS + 5, 0, 2 * Math.PI);
      context.lineWidth = 2;
      context.strokeStyle = this.palette[message.kind];
      context.stroke();
    }
    context.drawImage(sprites.get(message.kind, letterOf(message)), at.x - size / 2, at.y - size / 2, size, size);
    context.globalAlpha = 1;
  }

  /** The way of a token: where it goes faintly, where it came from clearly. */
  private drawTrail({ message, route, share }: DrawnToken): void {
    // What a cut holds up goes no way: its line would mend the cut for the eye.
    if (message.kind === 'heartbeat' || message.fate === 'held') return;
    const colour = this.palette[message.kind];
    this.trace(route.points, colour, 2, 0.16);
    this.trace(partOf(route, share), colour, 2.4, 0.6);
  }

  private light(from: string, to: string, colour: string, energy: number): void {
    const route = this.routes.between(from, to);
    if (!route) return;
    this.trace(route.points, colour, 1.5 + 2.5 * Math.min(1, energy), Math.min(0.75, energy * 0.8));
  }

  /** A bright dash that runs the whole way in a moment. */
  private drawStreak({ message, route, startMs }: Streak, nowMs: number): void {
    const share = (nowMs - startMs) / STREAK_MS;
    const at = pointAlong(route, share);
    const { context, sprites } = this;
    const size = sprites.size * 0.8;
    context.globalAlpha = 0.9 * (1 - share * share);
    context.drawImage(sprites.get(message.kind, letterOf(message)), at.x - size / 2, at.y - size / 2, size, size);
    context.globalAlpha = 1;
  }

  private trace(points: readonly Point[], colour: string, width: number, alpha: number): void {
    this.context.globalAlpha = alpha;
    drawLine(this.context, points, width, colour);
    this.context.globalAlpha = 1;
  }

  /** The token nearest to a point of the stage, within reach. */
  near(point: Point, reach: number): DrawnToken | undefined {
    let best: DrawnToken | undefined;
    let bestDistance = reach;
    for (const token of this.drawn) {
      const distance = Math.hypot(token.at.x - point.x, token.at.y - point.y);
      if (distance < bestDistance) [best, bestDistance] = [token, distance];
    }
    return best;
  }
}
