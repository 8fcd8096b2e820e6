import { KINDS } from '../../../protocol/index.ts';
import { isLostState, moodOf, type NodeMood } from '../../state/large-cluster/node-mood.ts';
import { visitCells, type Camera, type Scene } from './camera.ts';
import { BLENDS, SHADES } from './colours.ts';
import { cornerOf, type Corner } from './corners.ts';
import type { CellLook } from './levels.ts';
import type { PodSprites } from './pod-sprites.ts';

/** If pods would be smaller than this, their node is drawn in a single color. */
const SMALLEST_POD = 1.3;
/** From this height, pods are drawn with their shapes. */
export const SHAPED_POD = 6;
const HATCH = 5;
/** Cells of this width show their status as text instead of hatching. */
const TELLING_CELL = 84;
const LINED_CELL = 22;
const ROUND_CELL = 44;

/** The offsets and lengths of the pod rows or columns, in whole pixels. They are the same in every cell. */
interface Ruler {
  readonly from: Int32Array;
  readonly length: Int32Array;
}

/** Values that all cells of a frame share. */
interface Plan {
  readonly columns: Ruler;
  readonly rows: Ruler;
  readonly fine: boolean;
  readonly sprites: PodSprites | undefined;
  readonly hatched: boolean;
  readonly lined: boolean;
  readonly corner: Corner;
  readonly well: number;
}

/** Paints a large cluster pixel by pixel into one image, at about the same cost for any number of pods. */
export class Pixels {
  private image = new ImageData(1, 1);
  private data = new Uint32Array(1);
  private width = 1;
  private height = 1;

  paint(
    context: CanvasRenderingContext2D,
    scene: Scene,
    camera: Camera,
    look: CellLook,
    sprites: PodSprites | undefined,
  ): void {
    this.fit(camera.width, camera.height);
    const plan = planOf(scene, camera, look, sprites);
    visitCells(scene, camera, look, (node, left, top, right, bottom) => {
      const mood = moodOf(scene.largeCluster.state[node]!);
      if (plan.fine) {
        this.block(left, top, right, bottom, mood === 'well' ? plan.well : scene.colours.bodies[mood][0]);
        if (plan.sprites) this.shapedPods(scene, node, left, top, plan, plan.sprites);
        else this.pods(scene, node, left, top, plan);
      } else this.plainNode(scene, node, mood, left, top, right, bottom);
      if (plan.hatched && mood !== 'well') this.hatch(left, top, right, bottom, scene.colours.bodies[mood][1]);
      if (plan.lined) this.outline(left, top, right, bottom, scene.colours.edge, plan.corner);
    });
    context.putImageData(this.image, 0, 0);
  }

  private fit(width: number, height: number): void {
    if (width !== this.width || height !== this.height) {
      this.image = new ImageData(width, height);
      this.data = new Uint32Array(this.image.data.buffer);
      [this.width, this.height] = [width, height];
    } else this.data.fill(0);
  }

  /** Draws a node without its pods, showing only how full it is and whether it has a problem. */
  private plainNode(
    { largeCluster, colours }: Scene,
    node: number,
    mood: NodeMood,
    left: number,
    top: number,
    right: number,
    bottom: number,
  ): void {
    const { cpuMillicores, podsOn, mostPlaces, troubled } = largeCluster.seats;
    const cpu = largeCluster.cpu[node]!;
    const share = Math.min(
      1,
      Math.max(cpu === 0 ? 0 : cpuMillicores[node]! / cpu, podsOn[node]! / Math.max(1, mostPlaces)),
    );
    this.block(
      left,
      top,
      right,
      bottom,
      mood === 'well' ? colours.shades[Math.round(share * (SHADES - 1))]! : colours.bodies[mood][0],
    );
    if (troubled[node]! > 0)
      this.block(left, top, left + ((right - left + 1) >> 1), top + ((bottom - top + 1) >> 1), colours.bad);
  }

  private pods(
    { largeCluster: { seats, state }, colours }: Scene,
    node: number,
    left: number,
    top: number,
    { columns, rows }: Plan,
  ): void {
    const { stride, kinds } = seats;
    const lost = isLostState(state[node]!) ? 16 : 0;
    let at = node * stride;
    const end = at + stride;
    for (let row = 0; row < rows.from.length; row++) {
      const y = top + rows.from[row]!;
      for (let column = 0; column < columns.from.length && at < end; column++, at++) {
        const kind = kinds[at]!;
        if (kind === 0) continue;
        const x = left + columns.from[column]!;
        this.block(x, y, x + columns.length[column]!, y + rows.length[row]!, colours.pods[lost + (kind % KINDS)]!);
      }
    }
  }

  private shapedPods(
    { largeCluster: { seats, state } }: Scene,
    node: number,
    left: number,
    top: number,
    { columns, rows }: Plan,
    sprites: PodSprites,
  ): void {
    const { stride, kinds } = seats;
    const lost = isLostState(state[node]!);
    let at = node * stride;
    const end = at + stride;
    for (let row = 0; row < rows.from.length; row++) {
      for (let column = 0; column < columns.from.length && at < end; column++, at++) {
        const kind = kinds[at]!;
        if (kind !== 0)
          this.copy(
            left + columns.from[column]!,
            top + rows.from[row]!,
            sprites.get(kind % KINDS, lost),
            sprites.width,
            sprites.height,
          );
      }
    }
  }

  private block(left: number, top: number, right: number, bottom: number, colour: number): void {
    const { width, data } = this;
    const fromX = left < 0 ? 0 : left;
    const toX = right > width ? width : right;
    const toY = bottom > this.height ? this.height : bottom;
    for (let y = top < 0 ? 0 : top; y < toY; y++) {
      const line = y * width;
      if (toX - fromX > 24) data.fill(colour, line + fromX, line + toX);
      else for (let x = fromX; x < toX; x++) data[line + x] = colour;
    }
  }

  /** Hatches a cell, so that its state doesn't rely on color. The pattern moves with the cell. */
  private hatch(left: number, top: number, right: number, bottom: number, colour: number): void {
    const { width, data } = this;
    const [fromX, toX, toY] = [Math.max(0, left), Math.min(width, right), Math.min(this.height, bottom)];
    for (let y = Math.max(0, top); y < toY; y++) {
      const start = y * width;
      for (let x = fromX; x < toX; x++) if ((x - left + y - top) % HATCH < 2) data[start + x] = colour;
    }
  }

  private outline(left: number, top: number, right: number, bottom: number, edge: number, corner: Corner): void {
    this.block(left, top, right, top + 1, edge);
    this.block(left, bottom - 1, right, bottom, edge);
    this.block(left, top, left + 1, bottom, edge);
    this.block(right - 1, top, right, bottom, edge);
    for (const [x, y, colour] of corner) {
      this.dot(left + x, top + y, colour);
      this.dot(right - 1 - x, top + y, colour);
      this.dot(left + x, bottom - 1 - y, colour);
      this.dot(right - 1 - x, bottom - 1 - y, colour);
    }
  }

  private dot(x: number, y: number, colour: number): void {
    if (x >= 0 && y >= 0 && x < this.width && y < this.height) this.data[y * this.width + x] = colour;
  }

  private copy(left: number, top: number, pixels: Uint32Array, columns: number, rows: number): void {
    const { width, data } = this;
    const [fromX, toX] = [Math.max(0, -left), Math.min(columns, width - left)];
    const toY = Math.min(rows, this.height - top);
    for (let y = Math.max(0, -top); y < toY; y++) {
      const [source, target] = [y * columns, (top + y) * width + left];
      for (let x = fromX; x < toX; x++) data[target + x] = pixels[source + x]!;
    }
  }
}

function planOf(
  { rack, colours }: Scene,
  { ratio, zoom }: Camera,
  look: CellLook,
  sprites: PodSprites | undefined,
): Plan {
  const width = rack.pitch.width * zoom;
  const radius = width < ROUND_CELL ? 0 : Math.round(Math.min(12, width * 0.05) * ratio);
  const gap = Math.min(look.podWidth, look.podHeight) * ratio >= 3 ? 1 : 0;
  return {
    columns: rulerOf(look.columns, look.pad * ratio, look.podWidth * ratio, gap),
    rows: rulerOf(look.rows, (look.pad + look.head) * ratio, look.podHeight * ratio, gap),
    fine: Math.min(look.podWidth, look.podHeight) * ratio >= SMALLEST_POD,
    sprites,
    hatched: width < TELLING_CELL,
    lined: width >= LINED_CELL,
    corner: cornerOf(radius, colours.edge),
    // When zoomed out, empty slots are tinted, or the grid would flicker with white.
    well: colours.blends[Math.round(Math.min(1, Math.max(0, (width - 12) / 40)) * (BLENDS - 1))]!,
  };
}

function rulerOf(count: number, start: number, step: number, gap: number): Ruler {
  const from = Int32Array.from({ length: count }, (_, index) => Math.round(start + index * step));
  const length = Int32Array.from({ length: count }, (_, index) =>
    Math.max(1, Math.round(start + (index + 1) * step) - from[index]! - gap),
  );
  return { from, length };
}
