import { createStore } from 'zustand/vanilla';
import type { SpanRecord } from '../../../protocol/index.ts';

/** The chain of causes that the user is tracing. */
export interface TrailState {
  /** The span whose causes are traced, or null. */
  readonly span: number | null;
  /** Whether to step forward from the root cause instead of backward from the span. */
  readonly onward: boolean;
  /** The spans from the root cause to `span`. Empty until they are loaded. */
  readonly steps: readonly SpanRecord[];
  /** Index of the current step. */
  readonly at: number;
}

export const createTrail = () => createStore<TrailState>()(() => ({ span: null, onward: false, steps: [], at: -1 }));
export type Trail = ReturnType<typeof createTrail>;

/** The best time to show a span: halfway through a message's transit, or when a mark was recorded. */
export const seenUs = (span: SpanRecord): number =>
  'from' in span ? Math.round((span.sentUs + span.receivedUs) / 2) : span.atUs;
