import { groupBy } from '../../../protocol/collections.ts';
import type { RunningWorkload } from '../../../protocol/scenarios/topology.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { milliValue, value } from '../../apimachinery/quantity.ts';

/**
 * The scheduler's defaults for pods without resource requests. Source: kubernetes v1.32
 * pkg/scheduler/util/pod_resources.go.
 */
const DEFAULT_MILLICORES = 100;
const DEFAULT_MEMORY_BYTES = 200 * 1_048_576;

interface Room {
  readonly index: number;
  readonly cpu: number;
  readonly memory: number;
  cpuLeft: number;
  memoryLeft: number;
  podsLeft: number;
  /** The sum of the fractions of CPU and memory in use. The node with the lowest load is filled first. */
  load: number;
}

/**
 * Places pods one at a time, each on the least used node. Ties go to the zones in rotation. Differs: pods that are
 * already running when a session starts are placed by resource usage only. They have no affinity rules.
 */
export class Placement {
  /** A min-heap, with the next node to use first. */
  private readonly rooms: Room[];

  /** Orders the nodes for breaking ties, and leaves out those with a taint that repels pods. */
  constructor(nodes: readonly KubeObject[]) {
    const order = throughZones(nodes).filter((index) => !repels(nodes[index]));
    this.rooms = order.map((index) => {
      const { cpu, memory, pods } = nodes[index].status.allocatable;
      return {
        index,
        cpu: milliValue(cpu),
        memory: value(memory),
        cpuLeft: milliValue(cpu),
        memoryLeft: value(memory),
        podsLeft: value(pods),
        load: 0,
      };
    });
    this.rank = new Map(order.map((index, rank) => [index, rank]));
  }

  private readonly rank: ReadonlyMap<number, number>;

  /** Returns the node index of each replica. The list is shorter than `replicas` if some don't fit. */
  place({ replicas, cpu, memory }: RunningWorkload): number[] {
    const asked = { cpu: milliValue(cpu), memory: value(memory) };
    const placed: number[] = [];
    const full: Room[] = [];
    while (placed.length < replicas && this.rooms.length > 0) {
      const room = this.rooms[0];
      if (!fits(room, asked)) {
        full.push(this.pop());
        continue;
      }
      room.podsLeft--;
      room.cpuLeft -= asked.cpu;
      room.memoryLeft -= asked.memory;
      room.load += (asked.cpu || DEFAULT_MILLICORES) / room.cpu + (asked.memory || DEFAULT_MEMORY_BYTES) / room.memory;
      placed.push(room.index);
      this.sink(0);
    }
    for (const room of full) this.push(room);
    return placed;
  }

  private isBefore(a: Room, b: Room): boolean {
    return a.load < b.load || (a.load === b.load && this.rank.get(a.index)! < this.rank.get(b.index)!);
  }

  private pop(): Room {
    const { rooms } = this;
    const [first] = rooms;
    const last = rooms.pop()!;
    if (rooms.length === 0) return first;
    rooms[0] = last;
    this.sink(0);
    return first;
  }

  private push(room: Room): void {
    const { rooms } = this;
    rooms.push(room);
    for (let at = rooms.length - 1; at > 0;) {
      const above = (at - 1) >> 1;
      if (!this.isBefore(rooms[at], rooms[above])) return;
      [rooms[at], rooms[above]] = [rooms[above], rooms[at]];
      at = above;
    }
  }

  private sink(from: number): void {
    const { rooms } = this;
    for (let at = from; ;) {
      let least = 2 * at + 1;
      if (least >= rooms.length) return;
      if (least + 1 < rooms.length && this.isBefore(rooms[least + 1], rooms[least])) least++;
      if (!this.isBefore(rooms[least], rooms[at])) return;
      [rooms[at], rooms[least]] = [rooms[least], rooms[at]];
      at = least;
    }
  }
}

const fits = (room: Room, asked: { cpu: number; memory: number }): boolean =>
  room.podsLeft > 0 && asked.cpu <= room.cpuLeft && asked.memory <= room.memoryLeft;

const repels = (node: KubeObject): boolean =>
  (node.spec?.taints ?? []).some(({ effect }: { effect: string }) => effect !== 'PreferNoSchedule');

/** Returns the nodes' indexes, taking one from each zone in rotation. */
function throughZones(nodes: readonly KubeObject[]): number[] {
  const zones = groupBy(nodes.keys(), (index) => nodes[index].metadata.labels?.['topology.kubernetes.io/zone'] ?? '');
  const order: number[] = [];
  for (let turn = 0; order.length < nodes.length; turn++)
    for (const list of zones.values()) if (turn < list.length) order.push(list[turn]);
  return order;
}
