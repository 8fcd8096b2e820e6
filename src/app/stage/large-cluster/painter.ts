import { pageState, type Store } from '../../state/index.ts';
import type { Rect } from '../../kit/look/geometry.ts';
import { ZONE_TITLE } from '../layout/node-grid.ts';
import { presentedTextSize } from '../../kit/look/viewport.ts';
import type { Camera } from './camera.ts';
import { Cards, type MoodWords } from './cards.ts';
import { readColours, type Colours } from './colours.ts';
import type { CellLook } from './levels.ts';
import { Pixels, SHAPED_POD } from './pixels.ts';
import { PodSprites } from './pod-sprites.ts';
import type { Ground } from './scene.ts';
import type { LargeClusterView, Spot } from './view.ts';

/** The translated text that is drawn on the canvas. */
export interface PaintedWords {
  readonly moods: MoodWords;
  /** The text after a zone's name. */
  readonly zone: (nodes: number) => string;
}

/** Paints a large cluster for a camera position. The caller decides when to paint. */
export class LargeClusterPainter {
  ground: Ground;
  private readonly canvas: HTMLCanvasElement;
  private readonly context: CanvasRenderingContext2D;
  private readonly pixels = new Pixels();
  private readonly cards: Cards;
  private readonly store: Store;
  private colours: Colours;
  private sprites: PodSprites | undefined;
  private words: PaintedWords;

  constructor(canvas: HTMLCanvasElement, ground: Ground, store: Store, words: PaintedWords) {
    this.canvas = canvas;
    // The CPU writes the pixels, so keep the canvas off the GPU.
    this.context = canvas.getContext('2d', { willReadFrequently: true })!;
    this.ground = ground;
    this.store = store;
    this.words = words;
    this.cards = new Cards(store, words.moods);
    this.colours = readColours(canvas);
  }

  useTheme(): void {
    this.colours = readColours(this.canvas);
    this.sprites = undefined;
  }

  useWords(words: PaintedWords): void {
    this.words = words;
    this.cards.words = words.moods;
  }

  paint([x, y, zoom]: readonly [number, number, number], view: LargeClusterView): void {
    const {
      canvas,
      context,
      ground: { rack, largeCluster, order },
    } = this;
    const ratio = devicePixelRatio;
    const camera: Camera = { x: x * ratio, y: y * ratio, zoom, ratio, width: canvas.width, height: canvas.height };
    const look = this.ground.look(zoom);
    const scene = { rack, order, largeCluster, colours: this.colours };
    this.pixels.paint(
      context,
      scene,
      camera,
      look,
      look.podHeight * ratio >= SHAPED_POD ? this.spritesFor(look, ratio) : undefined,
    );
    const minText = pageState.getState().presenting ? presentedTextSize({ width: innerWidth, height: innerHeight }) : 0;
    this.cards.minText = minText;
    if (look.letters > 0) this.cards.paint(context, scene, camera, look);
    context.setTransform(zoom * ratio, 0, 0, zoom * ratio, camera.x, camera.y);
    this.titles(zoom, minText);
    this.marks(view, zoom);
  }

  private spritesFor({ podWidth, podHeight }: CellLook, ratio: number): PodSprites {
    const gap = Math.max(1, Math.round(Math.min(5, podWidth * 0.06) * ratio));
    const [width, height] = [
      Math.max(1, Math.floor(podWidth * ratio) - gap),
      Math.max(1, Math.floor(podHeight * ratio) - gap),
    ];
    if (this.sprites?.width !== width || this.sprites.height !== height)
      this.sprites = new PodSprites(this.colours, width, height, ratio);
    return this.sprites;
  }

  /** Draws the zone names, at about the same screen size at any zoom. */
  private titles(zoom: number, minText: number): void {
    const {
      context,
      colours: { css },
    } = this;
    const size = Math.max(minText, Math.min(15, Math.max(12, 12 * zoom))) / zoom;
    context.textBaseline = 'alphabetic';
    for (const { name, x, y, width, nodes } of this.ground.rack.zones) {
      const baseline = y - Math.min(8, ZONE_TITLE / 3) / Math.max(1, zoom);
      context.font = `600 ${size}px ${css['font-sans']}`;
      context.fillStyle = css['ink-soft']!;
      context.fillText(name, x, baseline);
      const after = context.measureText(name).width + size * 0.8;
      context.font = `${size}px ${css['font-sans']}`;
      const count = this.words.zone(nodes.length);
      context.fillStyle = css['ink-faint']!;
      if (after + context.measureText(count).width < width) context.fillText(count, x + after, baseline);
    }
  }

  /** Outlines what is hovered, selected or focused, with the same line width at any zoom. */
  private marks({ hovered, focused, picked, frame }: LargeClusterView, zoom: number): void {
    const {
      colours: { css },
    } = this;
    for (const node of picked) this.outline(this.ground.rectOf(node, zoom), css['accent']!, 2 / zoom, zoom);
    const { selected } = this.store.selection.getState();
    const selectedNode = selected?.key.startsWith('nodes/') ? selected.key.slice('nodes/'.length) : undefined;
    if (selectedNode !== undefined)
      this.outline(this.ground.rectOf(selectedNode, zoom), css['accent']!, 2.5 / zoom, zoom);
    else if (selected?.key.startsWith('pods/')) this.outlinePod(selected.key, css['accent']!, zoom);
    this.outlineSpot(hovered, css['ink-soft']!, 1.5 / zoom, zoom);
    this.outlineSpot(focused, css['accent']!, 3 / zoom, zoom);
    if (frame) this.drawFrame(frame, zoom);
  }

  private outlinePod(key: string, colour: string, zoom: number): void {
    const node: string | undefined = this.store.world.object(key)?.object['spec']?.nodeName;
    const found =
      node === undefined
        ? undefined
        : this.ground.podsOn(node).find(({ slot }) => this.ground.largeCluster.podKey(slot) === key);
    if (!found) return;
    this.outlineSpot({ node: node!, pod: found.slot }, colour, 2.5 / zoom, zoom);
  }

  private outlineSpot(spot: Spot | null, colour: string, width: number, zoom: number): void {
    if (!spot) return;
    const cell = this.ground.rectOf(spot.node, zoom);
    if (!cell || spot.pod === undefined) return this.outline(cell, colour, width, zoom);
    const seat = this.ground.largeCluster.seatOf(spot.pod);
    const { x, y, width: across, height } = this.ground.placeRect(seat.place, zoom);
    this.outline(
      { x: cell.x + x, y: cell.y + y, width: across - 1 / zoom, height: height - 1 / zoom },
      colour,
      width,
      zoom,
    );
  }

  private outline(rect: Rect | undefined, colour: string, width: number, zoom: number): void {
    if (!rect) return;
    const { context } = this;
    const room = 1.5 / zoom;
    context.beginPath();
    context.roundRect(
      rect.x - room,
      rect.y - room,
      rect.width + 2 * room,
      rect.height + 2 * room,
      Math.min(14 / zoom, rect.width * 0.08),
    );
    context.lineWidth = width;
    context.strokeStyle = colour;
    context.stroke();
  }

  private drawFrame({ x, y, width, height }: Rect, zoom: number): void {
    const {
      context,
      colours: { css },
    } = this;
    context.globalAlpha = 0.12;
    context.fillStyle = css['accent']!;
    context.fillRect(x, y, width, height);
    context.globalAlpha = 1;
    context.lineWidth = 1.5 / zoom;
    context.strokeStyle = css['accent']!;
    context.strokeRect(x, y, width, height);
  }
}
