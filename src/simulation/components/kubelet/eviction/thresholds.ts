import { value } from '../../../apimachinery/quantity.ts';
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

/** Source: kubernetes v1.32 pkg/kubelet/eviction/defaults_linux.go. Inodes aren't counted. */
export const defaultEvictionHard: Readonly<Record<Threshold['signal'], string>> = {
  'memory.available': '100Mi',
  'nodefs.available': '10%',
  'imagefs.available': '15%',
};

/** Memory comes first. Source: kubernetes v1.32 pkg/kubelet/eviction/helpers.go, signalToNodeCondition, signalToResource. */
const signals: readonly Omit<Threshold, 'quantity'>[] = [
  { signal: 'memory.available', resource: 'memory', condition: 'MemoryPressure' },
  { signal: 'nodefs.available', resource: 'ephemeral-storage', condition: 'DiskPressure' },
  { signal: 'imagefs.available', resource: 'ephemeral-storage', condition: 'DiskPressure' },
];

function quantityOf(text: string): Threshold['quantity'] {
  if (!text.endsWith('%')) return () => value(text);
  // Go stores the fraction as a float32, and the rounding shows in messages.
  const share = Math.fround(Math.fround(Number(text.slice(0, -1))) / 100);
  return (capacity) => Math.floor(capacity * share);
}

/**
 * The thresholds of a valid `evictionHard`. A signal that is missing, `0%` or `100%` has none. Images share one file
 * system with everything else. Source: kubernetes v1.32 pkg/kubelet/eviction/helpers.go, parseThresholdStatement.
 */
export const thresholdsOf = (evictionHard: Readonly<Record<string, string>> = defaultEvictionHard): Threshold[] =>
  signals.flatMap((one) => {
    const text = evictionHard[one.signal] ?? '0%';
    return text === '0%' || text === '100%' ? [] : [{ ...one, quantity: quantityOf(text) }];
  });

/** The key, on a machine's disk, of the `evictionHard` that its kubelet last started with. Absent for the defaults. */
export const EVICTION_HARD = 'eviction thresholds';

export type Observations = Readonly<Record<Threshold['signal'], Observation>>;

export const thresholdsMet = (thresholds: readonly Threshold[], observations: Observations): readonly Threshold[] =>
  thresholds.filter(({ signal, quantity }) => quantity(observations[signal].capacity) > observations[signal].available);
