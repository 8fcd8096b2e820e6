import type { SlotsReading } from '../../../protocol/insides/readings.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';

/** Limits the size of a reading. The page puts any further pods into the slots that are left. */
const MAX_SLOTS = 128;
/** A node has room for this many pods anyway, so gaps among them cost nothing. */
const RESERVED = 4;
/** Room is given up when there is this many times as much as the pods need, so that their size doesn't flip. */
const SPARE = 1.5;

type Slots = Pick<SlotsReading, 'pods' | 'room'>;

const namespaceOf = (key: string): string | undefined => key.split('/')[1];

/** Whether the pod is about to leave its slot: it's terminating, or the scheduler hasn't looked at it yet. */
const isLeaving = ({ metadata, spec, status }: KubeObject): boolean =>
  metadata.deletionTimestamp !== undefined || (!spec?.nodeName && !status?.conditions);

/** Gives each pod a slot on its node. It depends only on the order of writes, so every replay gives the same slots. */
export class PodSlots {
  private readonly pods = new Map<string, { readonly node: string; readonly isLeaving: boolean }>();
  private readonly nodes = new Map<string, Slots>();
  private readonly send: (key: string, reading: SlotsReading) => void;

  constructor(send: PodSlots['send']) {
    this.send = send;
  }

  onCommit(key: string, pod: KubeObject | null): void {
    const before = this.pods.get(key);
    const after = pod && { node: (pod.spec?.nodeName ?? '') as string, isLeaving: isLeaving(pod) };
    if (after) this.pods.set(key, after);
    else this.pods.delete(key);
    if (before && before.node !== after?.node) this.update(before.node);
    if (after) this.update(after.node, before?.node === after.node ? undefined : key);
  }

  private update(node: string, newcomer?: string): void {
    const before = this.nodes.get(node) ?? { pods: [], room: 0 };
    const after = this.tidied(node, newcomer ? this.withPod(node, before, newcomer) : before);
    if (after === before) return;
    this.nodes.set(node, after);
    this.send(`nodes/${node}/@slots`, { type: 'slots', about: `nodes/${node}`, uid: '', part: '@slots', ...after });
  }

  /** A pod fills only a gap that its own namespace left, so that no other pod moves when a namespace is hidden. */
  private withPod(node: string, before: Slots, key: string): Slots {
    const { pods, room } = before;
    const end = this.endOf(node, pods);
    const isFree = (one: string, at: number): boolean =>
      at >= end || (!this.isOn(node, one) && namespaceOf(one) === namespaceOf(key));
    const found = pods.includes(key) ? pods.indexOf(key) : pods.findIndex(isFree);
    const slot = found < 0 ? pods.length : found;
    return slot < MAX_SLOTS ? { pods: pods.toSpliced(slot, 1, key), room: Math.max(room, slot + 1) } : before;
  }

  /** Once a third of the room is unused and no pod is leaving, gives it up, and closes the gaps that are in the way. */
  private tidied(node: string, before: Slots): Slots {
    const staying = before.pods.filter((key) => this.isOn(node, key));
    if (before.room < SPARE * staying.length || staying.some((key) => this.pods.get(key)!.isLeaving)) return before;
    const end = this.endOf(node, before.pods);
    if (end > Math.max(staying.length, node === '' ? 0 : RESERVED)) return { pods: staying, room: staying.length };
    return end === before.room ? before : { pods: before.pods, room: end };
  }

  private isOn(node: string, key: string): boolean {
    return this.pods.get(key)?.node === node;
  }

  /** One more than the highest slot in use. */
  private endOf(node: string, pods: readonly string[]): number {
    return pods.findLastIndex((key) => this.isOn(node, key)) + 1;
  }
}
