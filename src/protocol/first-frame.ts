import type { Frame, HostMessage } from './frames.ts';

/** What a worker sends when it has opened a session. The build computes this for the demo shop. */
export interface FirstFrame {
  readonly reset: Extract<HostMessage, { type: 'reset' }>;
  readonly frame: Frame;
}

/** A first frame whose changes are grouped by record, which makes its file a quarter smaller when compressed. */
export interface PackedFirstFrame extends FirstFrame {
  /** The original index of each change. */
  readonly order: readonly number[];
}

export function packFirstFrame({ reset, frame }: FirstFrame): PackedFirstFrame {
  const keys = frame.changes.map(({ table, key }) => `${table} ${key}`);
  const order = [...keys.keys()].sort((a, b) => Number(keys[a]! > keys[b]!) - Number(keys[a]! < keys[b]!));
  return { reset, frame: { ...frame, changes: order.map((index) => frame.changes[index]!) }, order };
}

export function unpackFirstFrame({ reset, frame, order }: PackedFirstFrame): FirstFrame {
  const changes = [...frame.changes];
  for (const [at, index] of order.entries()) changes[index] = frame.changes[at]!;
  return { reset, frame: { ...frame, changes } };
}
