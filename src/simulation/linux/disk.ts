import { getOrInsert } from '../../protocol/collections.ts';
import type { Machine } from '../engine/index.ts';

const GIB = 1_073_741_824;
/** The space that the operating system uses. */
export const SYSTEM_BYTES = 6 * GIB;
/** Growth below this size isn't reported. */
const NOTABLE_BYTES = 4_096;

/**
 * Tracks the capacity and usage of a machine's single file system. It doesn't store files. Differs: one file system
 * holds images and all other data. An image takes up its download size.
 */
export class Disk {
  capacityBytes = 100 * GIB;
  usedBytes = SYSTEM_BYTES;
  /** The space used by files outside Kubernetes. */
  ballastBytes = 0;
  /** Called when usage has grown notably since the last call. Decreases aren't reported. */
  onGrowth: (() => void) | undefined;
  private toldBytes = SYSTEM_BYTES;

  get availableBytes(): number {
    return this.capacityBytes > this.usedBytes ? this.capacityBytes - this.usedBytes : 0;
  }

  /** Adds to the used space, or frees space if `bytes` is negative. */
  take(bytes: number): void {
    this.usedBytes += bytes;
    if (this.usedBytes < this.toldBytes) this.toldBytes = this.usedBytes;
    if (this.usedBytes - this.toldBytes < NOTABLE_BYTES) return;
    this.toldBytes = this.usedBytes;
    this.onGrowth?.();
  }

  /** Fills the disk to a percentage of its capacity with a file outside Kubernetes. 0 removes that file. */
  fill(percent: number): void {
    const others = this.usedBytes - this.ballastBytes;
    const wanted = Math.floor((this.capacityBytes * percent) / 100) - others;
    const ballast = wanted > 0 ? wanted : 0;
    const more = ballast - this.ballastBytes;
    this.ballastBytes = ballast;
    this.take(more);
  }
}

const DISK = '/dev/vda1';

/** Returns a machine's disk, which survives reboots. */
export function diskOf({ disk }: Machine): Disk {
  return getOrInsert(disk, DISK, () => new Disk()) as Disk;
}
