import {
  KINDS,
  nodeBits,
  podCodes,
  SEATS,
  type FleetBlock,
  type FleetNode,
  type PodFamily,
} from '../../../protocol/index.ts';
import type { Cell } from '../../../world/cell.ts';
import { Seats } from './seats.ts';
import { grown, Swaps } from './swaps.ts';

/** Above this many changes, the older half is dropped and can't be rewound to. */
const MOST_ROWS = 1_000_000;
const nobody: FleetNode = { name: '', zone: '' };

/** A node's status and resource allocation. */
export interface NodeNow extends FleetNode {
  readonly readiness: number;
  readonly cordoned: boolean;
  readonly off: boolean;
  /** The fraction of the node's capacity that its pods request, in [0, 1]. */
  readonly cpu: number;
  readonly memory: number;
  readonly pods: number;
}

/**
 * The pods and nodes of a large cluster at one time, present or past, stored as numeric columns that renderers read
 * directly. `version` increases with every change.
 */
export class LargeCluster {
  version = 0;
  /** The earliest time that can be rewound to. */
  earliestUs = 0;
  readonly nodes: FleetNode[] = [nobody];
  readonly families: PodFamily[] = [];
  seats = new Seats();
  /** `nodeBits`, millicores and MiB of each node. */
  state = new Uint32Array(0);
  cpu = new Uint32Array(0);
  memory = new Uint32Array(0);
  private readonly indexes = new Map<string, number>();
  /** Each pod's position and kind, by slot. */
  private seat = new Uint32Array(0);
  private kind = new Uint32Array(0);
  private readonly names: string[] = [];
  private readonly podRows = new Swaps(2);
  private readonly nodeRows = new Swaps(3);
  /** From index `born` on, the names of pods not yet created. Before it, the names that created pods replaced. */
  private births: string[] = [];
  private born = 0;
  private readonly listeners = new Set<() => void>();

  /** A cell whose value changes on every update. */
  readonly changes: Cell<number> = {
    getState: () => this.version,
    getInitialState: () => this.version,
    subscribe: (listener) => {
      const own = (): void => listener(this.version, this.version);
      this.listeners.add(own);
      return () => void this.listeners.delete(own);
    },
  };

  /** False for a small cluster, which is sent as full objects instead. */
  get exists(): boolean {
    return this.nodes.length > 1;
  }

  /** Records a frame's blocks, and applies them to the columns if `live` is set. */
  take(blocks: readonly FleetBlock[], live: boolean): void {
    for (const block of blocks) this.append(block);
    if (live) this.seekTo(Infinity);
  }

  /** Moves the columns to a time. Infinity means the latest state. */
  seekTo(us: number): void {
    const before = this.podRows.place + this.nodeRows.place;
    this.pass(this.podRows, us, (index, forward) => this.passPod(index, forward));
    this.pass(this.nodeRows, us, (index) => this.passNode(index));
    if (this.podRows.place === this.podRows.length && this.podRows.length > MOST_ROWS) this.forget();
    if (this.nodeRows.place === this.nodeRows.length && this.nodeRows.length > MOST_ROWS)
      this.earliestUs = Math.max(this.earliestUs, this.nodeRows.drop(MOST_ROWS / 2));
    if (before !== this.podRows.place + this.nodeRows.place) this.tell();
  }

  /** Removes changes after `us`, where a new branch starts. */
  truncate(us: number): void {
    this.seekTo(us);
    this.podRows.truncate();
    this.nodeRows.truncate();
    this.births.length = this.born;
  }

  clear(): void {
    if (!this.exists) return;
    this.podRows.clear();
    this.nodeRows.clear();
    this.nodes.length = 1;
    this.indexes.clear();
    this.families.length = this.names.length = this.births.length = this.born = this.earliestUs = 0;
    this.seats = new Seats();
    for (const column of [this.seat, this.kind, this.state, this.cpu, this.memory]) column.fill(0);
    this.tell();
  }

  /** How many changes of pods or nodes there are in (fromUs, toUs]. */
  countBetween(what: 'pods' | 'nodes', fromUs: number, toUs: number): number {
    const rows = what === 'pods' ? this.podRows : this.nodeRows;
    return rows.indexAfter(toUs) - rows.indexAfter(fromUs);
  }

  indexOf(node: string): number | undefined {
    return this.indexes.get(node);
  }

  nodeNow(index: number): NodeNow {
    const [state, cpu, memory] = [this.state[index]!, this.cpu[index]!, this.memory[index]!];
    const { cpuMillicores, memoryBytes, podsOn } = this.seats;
    return {
      ...(this.nodes[index] ?? nobody),
      readiness: state & nodeBits.readiness,
      cordoned: (state & nodeBits.cordoned) !== 0,
      off: (state & nodeBits.off) !== 0,
      cpu: cpu === 0 ? 0 : cpuMillicores[index]! / cpu,
      memory: memory === 0 ? 0 : memoryBytes[index]! / 1_048_576 / memory,
      pods: podsOn[index]!,
    };
  }

  get podCount(): number {
    return this.seats.tally.reduce((sum, count) => sum + count, 0);
  }

  /** The number of nodes registered with the API server. */
  get nodeCount(): number {
    let count = 0;
    for (let index = 1; index < this.nodes.length; index++)
      if ((this.state[index]! & nodeBits.readiness) !== nodeBits.joining) count++;
    return count;
  }

  /** The object key of a pod by its slot. */
  podKey(slot: number): string {
    return `pods/${this.names[slot] ?? ''}`;
  }

  codeOf(slot: number): number {
    return this.kind[slot]! % KINDS;
  }

  familyOf(slot: number): PodFamily | undefined {
    return this.families[Math.floor(this.kind[slot]! / KINDS)];
  }

  /** The index of a pod's node, and the pod's position on it. */
  seatOf(slot: number): { readonly node: number; readonly place: number } {
    return { node: Math.floor(this.seat[slot]! / SEATS), place: this.seat[slot]! % SEATS };
  }

  /**
   * Slots of up to `most` existing pods whose `namespace/name` matches. Scans all pods, so use it only on user input.
   */
  findPods(passes: (name: string) => boolean, most: number): readonly number[] {
    const found: number[] = [];
    for (let slot = 0; slot < this.names.length && found.length < most; slot++)
      if (this.codeOf(slot) !== podCodes.gone && passes(this.names[slot]!)) found.push(slot);
    return found;
  }

  /** Object keys of all nodes, followed by pods up to a total of `most`. */
  keys(most: number): readonly string[] {
    const nodes = this.nodes.slice(1).map(({ name }) => `nodes/${name}`);
    return [...nodes, ...this.findPods(() => true, Math.max(0, most - nodes.length)).map((slot) => this.podKey(slot))];
  }

  private append({ whole, newNodes, newFamilies, pods, nodes, births }: FleetBlock): void {
    if (whole) this.clear();
    for (const node of newNodes) this.indexes.set(node.name, this.nodes.push(node) - 1);
    this.families.push(...newFamilies);
    if (newNodes.length > 0) this.seats.addNodes(newNodes.length);
    if (this.nodes.length > this.state.length) {
      for (const name of ['state', 'cpu', 'memory'] as const)
        this[name] = grown(this[name], new Uint32Array(Math.ceil(this.nodes.length * 1.2)));
    }
    if (births !== '') for (const name of births.split('\n')) this.births.push(name);
    this.podRows.append(pods.atUs, pods.slot, [pods.seat, pods.kind]);
    this.nodeRows.append(nodes.atUs, nodes.node, [nodes.state, nodes.cpu, nodes.memory]);
  }

  private pass(rows: Swaps, us: number, exchange: (index: number, forward: boolean) => void): void {
    const target = rows.indexAfter(us);
    while (rows.place < target) exchange(rows.place++, true);
    while (rows.place > target) exchange(--rows.place, false);
  }

  private passPod(index: number, forward: boolean): void {
    const slot = this.podRows.about[index]!;
    const [seats, kinds] = this.podRows.values as [Uint32Array, Uint32Array];
    if (slot >= this.seat.length) this.makeRoom(slot);
    const [seat, kind] = [this.seat[slot]!, this.kind[slot]!];
    const [nextSeat, nextKind] = [seats[index]!, kinds[index]!];
    const [was, is] = [kind % KINDS !== podCodes.gone, nextKind % KINDS !== podCodes.gone];
    if (was) this.seats.count(-1, slot, seat, kind, this.families[Math.floor(kind / KINDS)]!);
    if (forward && !was && is) this.exchangeName(this.born++, slot);
    if (!forward && was && !is) this.exchangeName(--this.born, slot);
    if (is) this.seats.count(1, slot, nextSeat, nextKind, this.families[Math.floor(nextKind / KINDS)]!);
    this.seat[slot] = nextSeat;
    this.kind[slot] = nextKind;
    seats[index] = seat;
    kinds[index] = kind;
  }

  private exchangeName(birth: number, slot: number): void {
    const before = this.names[slot] ?? '';
    this.names[slot] = this.births[birth]!;
    this.births[birth] = before;
  }

  private passNode(index: number): void {
    const node = this.nodeRows.about[index]!;
    for (const [column, values] of ([this.state, this.cpu, this.memory] as const).entries()) {
      const before = values[node]!;
      values[node] = this.nodeRows.values[column]![index]!;
      this.nodeRows.values[column]![index] = before;
    }
  }

  /** Drops the older half of the pod rows. Applied rows hold the old values, so `gone` marks a pod's creation. */
  private forget(): void {
    const count = this.podRows.length >> 1;
    const kinds = this.podRows.values[1]!;
    let births = 0;
    for (let index = 0; index < count; index++) if (kinds[index]! % KINDS === podCodes.gone) births++;
    this.births = this.births.slice(births);
    this.born -= births;
    this.earliestUs = Math.max(this.earliestUs, this.podRows.drop(count));
  }

  private makeRoom(slot: number): void {
    const room = Math.max(1_024, Math.ceil((slot + 1) * 1.5));
    this.seat = grown(this.seat, new Uint32Array(room));
    this.kind = grown(this.kind, new Uint32Array(room));
  }

  private tell(): void {
    this.version++;
    for (const listener of this.listeners) listener();
  }
}
