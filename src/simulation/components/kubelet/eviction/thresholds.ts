import type { PressureCondition } from './watch.ts';

/** A resource that can run out, as named in events. */
export type Starved = 'memory' | 'ephemeral-storage';

/** A resource's capacity and available amount, in bytes. */
export interface Observation {
  readonly capacity: number;
  readonly available: number;
}

/** The level of an eviction signal below which pods are evicted. */
export interface Threshold {
  readonly signal: 'memory.available' | 'nodefs.available' | 'imagefs.available';
  readonly resource: Starved;
  readonly condition: PressureCondition;
  readonly quantity: (capacity: number) => number;
}

/** A fraction of capacity. Go stores it as a float32, and the rounding shows in messages. */
const share =
  (float32: number) =>
  (capacity: number): number =>
    Math.floor(capacity * float32);

/**
 * The default `evictionHard` thresholds, memory first. Images share one file system with everything else, and inodes
 * aren't counted. Source: kubernetes v1.32 pkg/kubelet/eviction/defaults_linux.go; helpers.go, signalToNodeCondition,
 * signalToResource.
 */
export const thresholds: readonly Threshold[] = [
  { signal: 'memory.available', resource: 'memory', condition: 'MemoryPressure', quantity: () => 100 * 1_048_576 },
  {
    signal: 'nodefs.available',
    resource: 'ephemeral-storage',
    condition: 'DiskPressure',
    quantity: share(0.10000000149011612),
  },
  {
    signal: 'imagefs.available',
    resource: 'ephemeral-storage',
    condition: 'DiskPressure',
    quantity: share(0.15000000596046448),
  },
];

export type Observations = Readonly<Record<Threshold['signal'], Observation>>;

export const thresholdsMet = (observations: Observations): readonly Threshold[] =>
  thresholds.filter(({ signal, quantity }) => quantity(observations[signal].capacity) > observations[signal].available);
