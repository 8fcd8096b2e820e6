import { expect, onTestFinished, test, vi } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import { performVisibly } from './perform.ts';

test('Run repeats a command only after it has ended, and not on a double tap', async () => {
  const { store, until } = await openStore();
  const line = 'kubectl delete pod web';
  const offer = vi.spyOn(store, 'offerLine');
  const now = vi.spyOn(performance, 'now');
  onTestFinished(() => now.mockRestore());
  const runsAfterTap = (atMs: number): number => {
    now.mockReturnValue(atMs);
    performVisibly(store, line);
    return offer.mock.calls.length;
  };
  const hasEnded = (): boolean => store.session.file.commands.every(({ exitCode }) => exitCode !== undefined);
  expect(runsAfterTap(0)).toBe(1);
  expect(runsAfterTap(2000)).toBe(1);
  await until(() => store.session.file.commands.length > 0 && hasEnded());
  expect(runsAfterTap(200)).toBe(1);
  expect(runsAfterTap(3000)).toBe(2);
});
