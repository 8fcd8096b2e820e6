import { bindKeys } from '../../ui/index.ts';
import type { MessageRecord } from '../../../protocol/index.ts';
import { isPast, seenUs, viewUs, type Store } from '../../state/index.ts';
import { requestFocus } from '../../ui/pending-focus.ts';
import type { Point } from '../../kit/look/geometry.ts';
import type { DrawnMarker, MarkerPainter } from './MarkerPainter.ts';

/** A message that the user caught. */
export interface Caught {
  readonly marker: DrawnMarker;
  /** The position in screen pixels, relative to the corner of the stage. */
  readonly x: number;
  readonly y: number;
  /** When it was caught, in virtual µs. */
  readonly atUs: number;
  /** Whether it stays caught until it is released, with the clock paused. */
  readonly pinned: boolean;
  /** Whether it has been dragged so far off its wire that releasing it drops the message. */
  readonly out: boolean;
}

/** The hit radius for a mouse and for touch, in screen pixels. */
const REACH = 14;
const FINGER = 28;
/** Drag threshold, in screen pixels. */
const SLACK = 6;
const OFF_THE_WIRE = 44;

/**
 * Handles input on a stage's message markers. Hovering stops a marker, clicking traces its causes, and dragging it off
 * its wire drops the message. A right-click, a tap or the M key pins it and offers these actions as buttons.
 */
export class MarkerPicker {
  private caught: Caught | null = null;
  private grip: { readonly x: number; readonly y: number; readonly touch: boolean; moved: boolean } | null = null;
  private swallowsClick = false;
  private letTimeRun: (() => boolean) | undefined;
  /** Set while waiting for the next message. */
  private stopWaiting: (() => void) | undefined;
  private readonly stage: HTMLElement;
  private readonly store: Store;
  private readonly painter: MarkerPainter;
  private readonly transform: () => readonly [number, number, number];
  private readonly show: (caught: Caught | null) => void;

  constructor(
    stage: HTMLElement,
    store: Store,
    painter: MarkerPainter,
    transform: () => readonly [number, number, number],
    show: (caught: Caught | null) => void,
  ) {
    this.stage = stage;
    this.store = store;
    this.painter = painter;
    this.transform = transform;
    this.show = show;
  }

  /** Adds the event listeners. If `watching` is true, markers can only be hovered. */
  listen(watching: boolean): () => void {
    const { signal, abort } = aborter();
    const early = { signal, capture: true };
    this.stage.addEventListener('pointermove', (event) => this.move(event), { signal });
    this.stage.addEventListener(
      'pointerleave',
      () => void (this.grip ?? (this.caught?.pinned === true || this.release())),
      { signal },
    );
    const unbind = bindKeys('page', {
      Escape: () => this.caught !== null && this.release(),
      m: watching ? undefined : () => this.next(),
    });
    signal.addEventListener('abort', unbind);
    if (!watching) {
      this.stage.addEventListener('pointerdown', (event) => this.grab(event), early);
      // Otherwise React Flow would start panning.
      for (const type of ['mousedown', 'touchstart'] as const)
        this.stage.addEventListener(type, (event) => void (this.grip && event.stopPropagation()), early);
      // Otherwise the browser would take a quick drag for a fling, and use the next tap to stop it.
      const keepsMove = (event: TouchEvent): void => void (this.grip && event.cancelable && event.preventDefault());
      this.stage.addEventListener('touchmove', keepsMove, { ...early, passive: false });
      this.stage.addEventListener('click', (event) => this.click(event), early);
      this.stage.addEventListener('contextmenu', (event) => this.menu(event), early);
      window.addEventListener('pointermove', (event) => void (this.grip && this.drag(event)), { signal });
      window.addEventListener('pointerup', () => this.letGo(), { signal });
      window.addEventListener('pointercancel', () => void (this.grip && this.release()), { signal });
    }
    return () => {
      abort();
      this.release();
    };
  }

  /**
   * Pins the next message in flight, or else the most recent one. After the last one, the clock runs until another
   * message is sent.
   */
  next(): void {
    const { caught, painter } = this;
    const marker = painter.after(caught?.marker.message.id ?? 0) ?? (caught ? undefined : painter.lately());
    if (marker) this.pin(this.placed(marker));
    else if (caught) this.goOnAfter(caught.marker.message);
  }

  private goOnAfter({ sentUs }: MessageRecord): void {
    const { store, painter } = this;
    const isNews = (message: MessageRecord): boolean =>
      message.sentUs > sentUs && message.kind !== 'heartbeat' && painter.isSeen(message);
    const known = store.messages.nextAfter(sentUs, isNews);
    if (isPast(store.playback.getState()) && known) {
      store.seek(seenUs(known));
      return this.pin(this.placed(painter.where(known)!));
    }
    this.stopWaiting?.();
    const ran = this.letTimeRun?.() === true || store.session.isServed;
    this.letTimeRun = undefined;
    if (!ran) store.clock({ type: 'play' });
    this.stopWaiting = store.messages.subscribe((fresh) => {
      const news = fresh.find(isNews);
      if (!news) return;
      this.stopWaiting?.();
      this.pin(this.placed(painter.where(news)!));
      // If the clock was paused before, it stays paused afterward.
      if (!ran) this.letTimeRun = () => false;
    });
  }

  follow(): void {
    const { caught } = this;
    this.release();
    if (caught) this.store.follow(caught.marker.message.id);
  }

  drop(): void {
    const { caught } = this;
    this.release();
    if (caught) void this.store.drop(caught.marker.message, caught.atUs);
  }

  release(): void {
    this.stopWaiting?.();
    this.grip = null;
    this.hold(null);
    this.letTimeRun?.();
    this.letTimeRun = undefined;
  }

  private hold(caught: Caught | null): void {
    if (caught === this.caught) return;
    this.caught = caught;
    this.painter.caught = caught?.marker ?? null;
    this.show(caught);
  }

  private pin(caught: Caught): void {
    this.letTimeRun ??= this.store.holdTime();
    requestFocus();
    this.hold({ ...caught, pinned: true });
  }

  private placed(marker: DrawnMarker): Caught {
    const [x, y, zoom] = this.transform();
    return {
      marker,
      x: marker.at.x * zoom + x,
      y: marker.at.y * zoom + y,
      atUs: viewUs(this.store.playback.getState()),
      pinned: false,
      out: false,
    };
  }

  private onStage(event: MouseEvent): Point {
    const [x, y, zoom] = this.transform();
    const { left, top } = this.stage.getBoundingClientRect();
    return { x: (event.clientX - left - x) / zoom, y: (event.clientY - top - y) / zoom };
  }

  private near(event: MouseEvent, reach: number): DrawnMarker | undefined {
    return this.painter.near(this.onStage(event), reach / this.transform()[2]);
  }

  private move(event: PointerEvent): void {
    if (this.grip || this.caught?.pinned === true || event.pointerType === 'touch' || event.buttons !== 0) return;
    const found = this.near(event, REACH);
    if (found?.message.id !== this.caught?.marker.message.id) this.hold(found ? this.placed(found) : null);
  }

  private grab(event: PointerEvent): void {
    const at = event.target as Element;
    if (at.closest('.token-card, .messages')) return;
    const touch = event.pointerType === 'touch';
    // A touch on a card targets the card, even if a marker is near.
    const found =
      event.button !== 0 ||
      at.closest(touch ? 'button, .component, .api-server, .node-card' : '.grip, .node-card--hinted')
        ? undefined
        : this.near(event, touch ? FINGER : REACH);
    if (!found) {
      if (this.caught?.pinned === true) this.release();
      return;
    }
    event.stopPropagation();
    this.letTimeRun ??= this.store.holdTime();
    this.hold(this.caught?.marker.message.id === found.message.id ? this.caught : this.placed(found));
    this.grip = { x: event.clientX, y: event.clientY, touch, moved: false };
  }

  private drag(event: PointerEvent): void {
    const { grip, caught } = this;
    if (!grip || !caught) return;
    const away = Math.hypot(event.clientX - grip.x, event.clientY - grip.y);
    grip.moved ||= away > SLACK;
    if (!grip.moved) return;
    const { left, top } = this.stage.getBoundingClientRect();
    const marker = { ...caught.marker, at: this.onStage(event) };
    this.hold({ ...caught, marker, x: event.clientX - left, y: event.clientY - top, out: away > OFF_THE_WIRE });
  }

  private letGo(): void {
    const { grip, caught } = this;
    if (!grip || !caught) return;
    this.grip = null;
    this.swallowsClick = true;
    setTimeout(() => (this.swallowsClick = false));
    if (grip.moved) return caught.out ? this.drop() : this.release();
    if (grip.touch) this.pin(caught);
    else this.follow();
  }

  private click(event: MouseEvent): void {
    if (this.swallowsClick) event.stopPropagation();
    this.swallowsClick = false;
  }

  private menu(event: MouseEvent): void {
    if (!this.caught || (event.target as Element).closest('.token-card')) return;
    event.preventDefault();
    event.stopPropagation();
    this.pin(this.caught);
  }
}

function aborter(): { readonly signal: AbortSignal; readonly abort: () => void } {
  const controller = new AbortController();
  return { signal: controller.signal, abort: () => controller.abort() };
}
