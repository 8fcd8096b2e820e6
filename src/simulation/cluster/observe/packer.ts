import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { getOrInsert } from '../../../protocol/collections.ts';
import {
  type FleetBlock,
  type FleetNode,
  KINDS,
  nodeBits,
  type PodFamily,
  podCodes,
  SEATS,
} from '../../../protocol/records/fleet.ts';
import { controllerOf, type KubeObject } from '../../apimachinery/meta.ts';
import { milliValue, value } from '../../apimachinery/quantity.ts';
import { podRequests } from '../../kinds/core/pod/requests.ts';
import { podCode } from './pod-code.ts';

interface PackedPod {
  readonly key: string;
  readonly slot: number;
  readonly family: number;
  seat: number;
  kind: number;
}

interface PackedNode extends FleetNode {
  state: number;
  cpu: number;
  memory: number;
  /** The node's pods by position. A free position is undefined. */
  readonly pods: (PackedPod | undefined)[];
}

/** If more rows than this are waiting for a frame, the next block contains the whole state instead. */
const MOST_ROWS = 400_000;
const MEBIBYTE = 1_048_576;

const noRows = () => ({
  pods: { atUs: [] as number[], slot: [] as number[], seat: [] as number[], kind: [] as number[] },
  nodes: {
    atUs: [] as number[],
    node: [] as number[],
    state: [] as number[],
    cpu: [] as number[],
    memory: [] as number[],
  },
});

/** Finds an object by its key, `replicasets/default/web-5d`. */
export type Find = (key: string) => KubeObject | undefined;

/** Encodes changes to pods and nodes as columns of numbers. A write that changes none of those numbers adds no row. */
export class Packer {
  private readonly podsByKey = new Map<string, PackedPod>();
  private readonly freeSlots: number[] = [];
  private slots = 0;
  private readonly noNode: PackedNode = { name: '', zone: '', state: 0, cpu: 0, memory: 0, pods: [] };
  private readonly nodeList: PackedNode[] = [this.noNode];
  private readonly nodeIndex = new Map<string, number>([['', 0]]);
  private readonly families: PodFamily[] = [];
  private readonly familyIndex = new Map<string, number>();
  private rows = noRows();
  private births: string[] = [];
  private sentNodes = 1;
  private sentFamilies = 0;
  private overflowed = false;
  private readonly find: Find;

  constructor(find: Find) {
    this.find = find;
  }

  /** Records a machine and whether it has power. */
  onMachine({ name, zone }: FleetNode, powered: boolean, atUs: number): void {
    const node = this.nodeList[this.indexOf(name, zone)];
    this.changeNode(node, (node.state & ~nodeBits.off) | (powered ? 0 : nodeBits.off), node.cpu, node.memory, atUs);
  }

  /** Records a change to a Node. `object` is null if it was deleted. */
  onNode(name: string, object: KubeObject | null, atUs: number): void {
    const node = this.nodeList[this.indexOf(name, object?.metadata.labels?.['topology.kubernetes.io/zone'] ?? '')];
    const { allocatable = {} } = object?.status ?? {};
    this.changeNode(
      node,
      (node.state & nodeBits.off) | stateOf(object),
      milliValue(allocatable.cpu),
      Math.floor(value(allocatable.memory) / MEBIBYTE),
      atUs,
    );
  }

  /** Records a change to the pod with the key `namespace/name`. `object` is null if it was deleted. */
  onPod(key: string, object: KubeObject | null, atUs: number): void {
    const before = this.podsByKey.get(key);
    if (object === null) {
      if (before) this.removePod(before, atUs);
      return;
    }
    const pod = before ?? this.addPod(key, object);
    const node = this.indexOf(object.spec?.nodeName ?? '', '');
    const kind = pod.family * KINDS + podCode(object);
    const seat = Math.floor(pod.seat / SEATS) === node ? pod.seat : this.move(pod, node);
    if (before && pod.kind === kind && pod.seat === seat) return;
    pod.kind = kind;
    pod.seat = seat;
    this.addPodRow(atUs, pod.slot, seat, kind);
  }

  /** Returns the keys of a node's pods, without the `pods/` prefix. */
  podsOn(node: string): readonly string[] {
    const { pods } = this.nodeList[this.nodeIndex.get(node) ?? 0];
    return pods.flatMap((pod) => pod?.key ?? []);
  }

  /**
   * Returns the keys of up to `most` pods in a namespace whose direct owner is named `next`. It scans all pods, so call
   * it only in response to the user.
   */
  podsOf(namespace: string, next: string, most: number): readonly string[] {
    const found: string[] = [];
    for (const { key, family } of this.podsByKey.values()) {
      if (found.length >= most) break;
      if (this.families[family].next === next && key.startsWith(`${namespace}/`)) found.push(key);
    }
    return found;
  }

  /** Returns the changes since the previous call, or undefined if there are none. */
  take(nowUs: number): FleetBlock | undefined {
    if (this.overflowed) return this.whole(nowUs);
    const { rows, births } = this;
    if (rows.pods.slot.length + rows.nodes.node.length === 0) return undefined;
    const block = this.block(false, rows, births);
    this.forget();
    return block;
  }

  /** Returns the whole current state. */
  whole(nowUs: number): FleetBlock {
    this.forget();
    this.sentNodes = 1;
    this.sentFamilies = 0;
    for (const node of this.nodeList.slice(1)) this.addNodeRow(node, nowUs);
    for (const { key, slot, seat, kind } of this.podsByKey.values()) {
      this.births.push(key);
      this.addPodRow(nowUs, slot, seat, kind);
    }
    const block = this.block(true, this.rows, this.births);
    this.forget();
    return block;
  }

  /** Discards the pending rows, because the page already has them. */
  forget(): void {
    this.rows = noRows();
    this.births = [];
    this.overflowed = false;
    this.sentNodes = this.nodeList.length;
    this.sentFamilies = this.families.length;
  }

  private block(whole: boolean, { pods, nodes }: ReturnType<typeof noRows>, births: readonly string[]): FleetBlock {
    return {
      whole,
      newNodes: this.nodeList.slice(this.sentNodes).map(({ name, zone }) => ({ name, zone })),
      newFamilies: this.families.slice(this.sentFamilies),
      pods: {
        atUs: Float64Array.from(pods.atUs),
        slot: Uint32Array.from(pods.slot),
        seat: Uint32Array.from(pods.seat),
        kind: Uint32Array.from(pods.kind),
      },
      nodes: {
        atUs: Float64Array.from(nodes.atUs),
        node: Uint32Array.from(nodes.node),
        state: Uint8Array.from(nodes.state),
        cpu: Uint32Array.from(nodes.cpu),
        memory: Uint32Array.from(nodes.memory),
      },
      births: births.join('\n'),
    };
  }

  private indexOf(name: string, zone: string): number {
    return getOrInsert(
      this.nodeIndex,
      name,
      () => this.nodeList.push({ name, zone, state: 0, cpu: 0, memory: 0, pods: [] }) - 1,
    );
  }

  private changeNode(node: PackedNode, state: number, cpu: number, memory: number, atUs: number): void {
    if (
      node === this.noNode ||
      (node.state === state &&
        node.cpu === cpu &&
        node.memory === memory &&
        this.nodeIndex.get(node.name)! < this.sentNodes)
    )
      return;
    Object.assign(node, { state, cpu, memory });
    this.addNodeRow(node, atUs);
  }

  private addNodeRow({ name, state, cpu, memory }: PackedNode, atUs: number): void {
    const { nodes } = this.rows;
    nodes.atUs.push(atUs);
    nodes.node.push(this.nodeIndex.get(name)!);
    nodes.state.push(state);
    nodes.cpu.push(cpu);
    nodes.memory.push(memory);
  }

  private addPodRow(atUs: number, slot: number, seat: number, kind: number): void {
    const { pods } = this.rows;
    if (pods.slot.length >= MOST_ROWS && pods.slot.length > 2 * this.podsByKey.size) this.overflowed = true;
    if (this.overflowed) return;
    pods.atUs.push(atUs);
    pods.slot.push(slot);
    pods.seat.push(seat);
    pods.kind.push(kind);
  }

  private addPod(key: string, object: KubeObject): PackedPod {
    const slot = this.freeSlots.pop() ?? this.slots++;
    const pod: PackedPod = { key, slot, family: this.familyOf(object), seat: 0, kind: 0 };
    this.podsByKey.set(key, pod);
    this.births.push(key);
    return pod;
  }

  private removePod(pod: PackedPod, atUs: number): void {
    this.move(pod, 0);
    this.podsByKey.delete(pod.key);
    this.freeSlots.push(pod.slot);
    this.addPodRow(atUs, pod.slot, 0, podCodes.gone);
  }

  /** Moves a pod to the first free position on another node, and returns its new seat. */
  private move(pod: PackedPod, to: number): number {
    const from = Math.floor(pod.seat / SEATS);
    if (from > 0) this.nodeList[from].pods[pod.seat % SEATS] = undefined;
    if (to === 0) return 0;
    const { pods } = this.nodeList[to];
    const free = pods.indexOf(undefined);
    const place = free < 0 ? pods.length : free;
    pods[place] = pod;
    return to * SEATS + place;
  }

  private familyOf(object: KubeObject): number {
    const owner = controllerOf(object);
    const { milliCpu: cpuMillicores, memoryBytes } = podRequests(object.spec as PodSpec);
    const known = `${owner?.uid ?? ''}|${cpuMillicores}|${memoryBytes}`;
    return getOrInsert(
      this.familyIndex,
      known,
      () => this.families.push({ root: this.rootOf(object), next: owner?.name ?? '', cpuMillicores, memoryBytes }) - 1,
    );
  }

  /** Returns the pod's top-level owner, such as `default/Deployment/web`, or '' if it has none. */
  private rootOf({ metadata }: KubeObject): string {
    const next = controllerOf({ metadata });
    if (!next) return '';
    const parent = next.kind === 'ReplicaSet' ? this.find(`replicasets/${metadata.namespace}/${next.name}`) : undefined;
    const root = (parent && controllerOf(parent)) ?? next;
    return `${metadata.namespace}/${root.kind}/${root.name}`;
  }
}

function stateOf(node: KubeObject | null): number {
  if (node === null) return nodeBits.joining;
  const conditions: readonly { readonly type: string; readonly status: string }[] = node.status?.conditions ?? [];
  const ready = conditions.find(({ type }) => type === 'Ready')?.status;
  const readiness = ready === 'True' ? nodeBits.ready : ready === 'Unknown' ? nodeBits.unknown : nodeBits.notReady;
  const pressed = conditions.some(({ type, status }) => type !== 'Ready' && status === 'True');
  return readiness | (node.spec?.unschedulable ? nodeBits.cordoned : 0) | (pressed ? nodeBits.pressure : 0);
}
