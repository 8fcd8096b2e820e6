import { nodeBits } from '../../../protocol/index.ts';
import type { Tone } from '../../../read-cluster/pod-status.ts';

/** Whether a node is powered off or its status is Unknown. */
export const isLostState = (state: number): boolean =>
  (state & nodeBits.off) !== 0 || (state & nodeBits.readiness) === nodeBits.unknown;

/** The node states that are distinguished when zoomed out. */
export type NodeMood = 'well' | 'joining' | 'cordoned' | 'notReady' | 'lost';

export const toneOfMood: Readonly<Record<NodeMood, Tone>> = {
  well: 'ok',
  joining: 'wait',
  cordoned: 'wait',
  notReady: 'bad',
  lost: 'lost',
};

export function moodOf(state: number): NodeMood {
  const readiness = state & nodeBits.readiness;
  if (isLostState(state)) return 'lost';
  if (readiness === nodeBits.joining) return 'joining';
  if (readiness === nodeBits.notReady) return 'notReady';
  return (state & nodeBits.cordoned) !== 0 ? 'cordoned' : 'well';
}
