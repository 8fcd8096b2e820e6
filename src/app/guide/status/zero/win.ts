import { useEffect } from 'react';
import { createStore } from 'zustand/vanilla';
import type { Situation } from '../situation.ts';
import type { Attempt } from './attempt.ts';
import { changesOf, nodesOf, type Change } from './words.ts';

/** What the card of a win shows. `atUs` is when the challenge began, and `faultUs` when the node went off. */
export interface Win extends Pick<Attempt, 'atUs' | 'failed' | 'first'> {
  readonly faultUs: number;
  /** When the user next acted. What came after that isn't a part of the run. */
  readonly untilUs?: number | undefined;
  readonly node: string;
  readonly isShutdown: boolean;
  readonly changes: readonly Change[];
}

/** The win whose card is open. */
export const shownWin = createStore<Win | null>()(() => null);

function winIn({ topic, facts: { retry, actions }, language }: Situation): Win | null {
  if (topic !== 'verdict' || retry?.outcome !== 'won' || retry.closed) return null;
  const [{ atUs, failed, first }, fault] = [retry, retry.fault!];
  const [node, isShutdown] = [nodesOf(fault), fault.params['fault'] === 'shutdown'];
  const untilUs = actions.find((one) => one.atUs > fault.closedUs!)?.atUs;
  return { atUs, failed, first, faultUs: fault.atUs, untilUs, node, isShutdown, changes: changesOf(retry, language) };
}

/** Opens the card for as long as the status tells of a win, unless the user closes it. */
export function useWinCard(situation: Situation): void {
  const json = JSON.stringify(winIn(situation));
  useEffect(() => {
    shownWin.setState(JSON.parse(json) as Win | null, true);
    return () => shownWin.setState(null, true);
  }, [json]);
}
