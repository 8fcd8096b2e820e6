import { useStore } from 'zustand';
import type { TallyRecord } from '../../../protocol/index.ts';
import { useAppStore, viewUs, viewUsEvery } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';

const everySecond = viewUsEvery(1_000_000);
const itself = (version: number): number => version;
const REFRESH_MS = 80;

/** The request counts of the `spanUs` before the moment that is shown. Updated once per virtual second. */
export function useTallies(spanUs: number): { readonly tallies: readonly TallyRecord[]; readonly nowUs: number } {
  const { tallies, playback, highlight } = useAppStore();
  const recoveredUs = useStore(highlight, (state) => state.recoveredUs ?? Infinity);
  useThrottled(tallies.version, itself, REFRESH_MS);
  useThrottled(playback, everySecond, REFRESH_MS);
  const nowUs = viewUs(playback.getState());
  const fromUs = Math.max(nowUs - spanUs, nowUs > recoveredUs ? recoveredUs : -Infinity);
  return { tallies: tallies.between(fromUs, nowUs), nowUs };
}
