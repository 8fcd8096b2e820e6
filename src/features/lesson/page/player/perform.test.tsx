import { expect, onTestFinished, test, vi } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import { TERMINAL } from '../../../../app/state/index.ts';
import { performVisibly } from './perform.ts';

test('Run repeats a command only after it has ended, and not on a double tap', async () => {
  const { store } = await openStore();
  const line = 'kubectl delete pod web';
  const offer = vi.spyOn(store, 'offerLine');
  const now = vi.spyOn(performance, 'now');
  onTestFinished(() => now.mockRestore());
  const runsAfterTap = (atMs: number, kind: 'typed' | 'prompt'): number => {
    now.mockReturnValue(atMs);
    store.transcript.setState({ records: [{ terminal: TERMINAL, atUs: 0, kind, text: `${line}\n` }] });
    performVisibly(store, line);
    return offer.mock.calls.length;
  };
  expect(runsAfterTap(0, 'prompt')).toBe(1);
  expect(runsAfterTap(200, 'prompt')).toBe(1);
  expect(runsAfterTap(2000, 'typed')).toBe(1);
  expect(runsAfterTap(3000, 'prompt')).toBe(2);
});
