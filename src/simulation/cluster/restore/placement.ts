import TinyQueue from 'tinyqueue';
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
  /** Breaks ties: the node with the lowest rank is filled first. */
  readonly rank: number;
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
  /** The next node to use comes first. */
  private readonly rooms: TinyQueue<Room>;

  /** Orders the nodes for breaking ties, and leaves out those with a taint that repels pods. */
  constructor(nodes: readonly KubeObject[]) {
    const order = throughZones(nodes).filter((index) => !repels(nodes[index]));
    const rooms = order.map((index, rank): Room => {
      const { cpu, memory, pods } = nodes[index].status.allocatable;
      return {
        index,
        rank,
        cpu: milliValue(cpu),
        memory: value(memory),
        cpuLeft: milliValue(cpu),
        memoryLeft: value(memory),
        podsLeft: value(pods),
        load: 0,
      };
    });
    this.rooms = new TinyQueue(rooms, (a, b) => a.load - b.load || a.rank - b.rank);
  }

  /** Returns the node index of each replica. The list is shorter than `replicas` if some don't fit. */
  place({ replicas, cpu, memory }: RunningWorkload): number[] {
    const asked = { cpu: milliValue(cpu), memory: value(memory) };
    const placed: number[] = [];
    const full: Room[] = [];
    while (placed.length < replicas && this.rooms.length > 0) {
      const room = this.rooms.pop()!;
      if (!fits(room, asked)) {
        full.push(room);
        continue;
      }
      room.podsLeft--;
      room.cpuLeft -= asked.cpu;
      room.memoryLeft -= asked.memory;
      room.load += (asked.cpu || DEFAULT_MILLICORES) / room.cpu + (asked.memory || DEFAULT_MEMORY_BYTES) / room.memory;
      placed.push(room.index);
      this.rooms.push(room);
    }
    for (const room of full) this.rooms.push(room);
    return placed;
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
