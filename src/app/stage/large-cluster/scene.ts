import { nodeBits, SEATS } from '../../../protocol/index.ts';
import type { LargeCluster } from '../../state/index.ts';
import type { Point, Rect } from '../../kit/look/geometry.ts';
import { cellAt, rectOf, type Cell, type NodeGrid } from '../layout/node-grid.ts';
import { lookOf, placesFor, type CellLook } from './levels.ts';
import type { Spot } from './view.ts';

/** Maps the nodes and pods of a large cluster to positions, and positions back to them. */
export class Ground {
  readonly rack: NodeGrid;
  readonly largeCluster: LargeCluster;
  private readonly cells = new Map<string, Cell>();
  private known = 0;
  private indexes: Uint32Array[] = [];

  constructor(rack: NodeGrid, largeCluster: LargeCluster) {
    this.rack = rack;
    this.largeCluster = largeCluster;
    for (const [zone, { nodes }] of rack.zones.entries())
      for (const [index, name] of nodes.entries()) this.cells.set(name, { zone, index });
  }

  /** The index in the cluster of the node in each cell of each zone. */
  get order(): readonly Uint32Array[] {
    if (this.known !== this.largeCluster.nodes.length) {
      this.known = this.largeCluster.nodes.length;
      this.indexes = this.rack.zones.map(({ nodes }) =>
        Uint32Array.from(nodes, (name) => this.largeCluster.indexOf(name) ?? 0),
      );
    }
    return this.indexes;
  }

  look(zoom: number): CellLook {
    const { width, height } = this.rack.pitch;
    return lookOf(width * zoom, height * zoom, placesFor(this.largeCluster.seats.mostPlaces));
  }

  cellOf(node: string): Cell | undefined {
    return this.cells.get(node);
  }

  nameAt({ zone, index }: Cell): string {
    return this.rack.zones[zone]!.nodes[index]!;
  }

  /** A node's cell without the gap to the next, in stage pixels. */
  rectOf(node: string, zoom: number): Rect | undefined {
    const cell = this.cells.get(node);
    if (!cell) return undefined;
    const gap = this.look(zoom).gap / zoom;
    const { x, y, width, height } = rectOf(this.rack, cell);
    return { x, y, width: width - gap, height: height - gap };
  }

  /** The rectangle of a pod slot, relative to the corner of its cell, in stage pixels. */
  placeRect(place: number, zoom: number): Rect {
    const { pad, head, columns, podWidth, podHeight } = this.look(zoom);
    return {
      x: (pad + (place % columns) * podWidth) / zoom,
      y: (pad + head + Math.floor(place / columns) * podHeight) / zoom,
      width: podWidth / zoom,
      height: podHeight / zoom,
    };
  }

  /** Up to `most` nodes whose centers are inside a rectangle of the stage. */
  nodesIn({ x, y, width, height }: Rect, most = Infinity): readonly string[] {
    const { zones, pitch } = this.rack;
    const found: string[] = [];
    for (const zone of zones) {
      const column = (at: number): number => Math.floor((at - zone.x) / pitch.width + 0.5);
      const row = (at: number): number => Math.floor((at - zone.y) / pitch.height + 0.5);
      for (
        let r = Math.max(0, row(y));
        r < Math.min(Math.ceil(zone.nodes.length / zone.columns), row(y + height));
        r++
      ) {
        for (let c = Math.max(0, column(x)); c < Math.min(zone.columns, column(x + width)); c++) {
          const name = zone.nodes[r * zone.columns + c];
          if (name !== undefined && found.length < most) found.push(name);
        }
      }
    }
    return found;
  }

  /** The node at a point, and also the pod if pods are large enough to point at. */
  at(point: Point, zoom: number): Spot | null {
    const cell = cellAt(this.rack, point);
    if (!cell) return null;
    const node = this.nameAt(cell);
    const { x, y } = rectOf(this.rack, cell);
    const pod = this.podAt(node, (point.x - x) * zoom, (point.y - y) * zoom, zoom);
    return pod === undefined ? { node } : { node, pod };
  }

  /** Counts a zone's nodes and pods by iterating over its nodes. `troubled` counts failing and failed pods. */
  zoneNow(zone: number): {
    readonly nodes: number;
    readonly ready: number;
    readonly pods: number;
    readonly troubled: number;
  } {
    const { state, seats } = this.largeCluster;
    const nodes = this.order[zone]!;
    const counts = { nodes: nodes.length, ready: 0, pods: 0, troubled: 0 };
    for (const node of nodes) {
      if ((state[node]! & (nodeBits.readiness | nodeBits.off)) === nodeBits.ready) counts.ready++;
      counts.pods += seats.podsOn[node]!;
      counts.troubled += seats.troubled[node]!;
    }
    return counts;
  }

  /** The pods on a node: each one's slot in the cluster's tables, and its position on the node. */
  podsOn(node: string): readonly { readonly slot: number; readonly place: number }[] {
    const { stride, slots } = this.largeCluster.seats;
    const first = (this.largeCluster.indexOf(node) ?? 0) * stride;
    const found: { slot: number; place: number }[] = [];
    for (let place = 0; place < stride; place++)
      if (slots[first + place]! > 0) found.push({ slot: slots[first + place]! - 1, place });
    return found;
  }

  private podAt(node: string, x: number, y: number, zoom: number): number | undefined {
    const { pad, head, columns, rows, podWidth, podHeight } = this.look(zoom);
    if (podWidth < SMALLEST_TARGET || podHeight < SMALLEST_TARGET) return undefined;
    const [column, row] = [Math.floor((x - pad) / podWidth), Math.floor((y - pad - head) / podHeight)];
    const place = row * columns + column;
    const { stride, slots } = this.largeCluster.seats;
    if (column < 0 || column >= columns || row < 0 || row >= rows || place >= Math.min(stride, SEATS)) return undefined;
    const slot = slots[(this.largeCluster.indexOf(node) ?? 0) * stride + place]!;
    return slot === 0 ? undefined : slot - 1;
  }
}

/** If pods are smaller than this, in screen pixels, the pointer targets their node instead. */
const SMALLEST_TARGET = 7;
